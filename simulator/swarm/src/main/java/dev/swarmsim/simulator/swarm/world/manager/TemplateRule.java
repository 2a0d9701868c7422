package dev.swarmsim.simulator.swarm.world.manager;

import dev.swarmsim.scheduler.model.ControlError;
import dev.swarmsim.scheduler.model.ControlReply;
import dev.swarmsim.scheduler.model.ControlRequest;
import dev.swarmsim.scheduler.model.TaskSpec;
import dev.swarmsim.simulator.container.TemplateCheck;
import java.util.Optional;

/** Rejects a service whose container spec has an invalid template. */
final class TemplateRule {
  private TemplateRule() {}

  /** Returns the error reply; empty if the request has no invalid template. */
  static Optional<ControlReply> validate(ControlRequest request) {
    TaskSpec spec =
        request.hasCreateService()
            ? request.getCreateService().getSpec().getTask()
            : request.getUpdateService().getSpec().getTask();
    return TemplateCheck.validate(spec)
        .map(message ->
            ControlReply.newBuilder()
                .setError(
                    ControlError.newBuilder()
                        .setCode(ControlError.Code.INVALID_ARGUMENT)
                        .setMessage(message))
                .build());
  }
}
