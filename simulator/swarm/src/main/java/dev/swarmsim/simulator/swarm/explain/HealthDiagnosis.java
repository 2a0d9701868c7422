package dev.swarmsim.simulator.swarm.explain;

import dev.swarmsim.scheduler.agent.TaskError;
import dev.swarmsim.scheduler.model.HealthCheck;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.simulator.base.text.GoDuration;
import dev.swarmsim.simulator.run.reason.FactReason.Kind;
import dev.swarmsim.simulator.run.reason.UnitCause;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Names the health check settings that stopped a task or keep it in the state "starting". */
final class HealthDiagnosis {
  private HealthDiagnosis() {}

  /** Diagnoses the newest task of a slot. */
  static Optional<UnitCause> of(Task task, Optional<Task> predecessor) {
    return unhealthy(task, "stopped")
        .or(() -> predecessor.flatMap(old -> unhealthy(old, "the previous task was stopped")))
        .or(() -> starting(task));
  }

  private static Optional<UnitCause> unhealthy(Task task, String effect) {
    if (TaskError.of(task.getStatus().getErr()) != TaskError.UNHEALTHY) {
      return Optional.empty();
    }
    return Optional.of(
        new UnitCause(
            Kind.EXITED,
            effect + ", because its health check failed too many times in a row",
            setting(task.getSpec().getContainer().getHealthCheck()),
            "fix what the check tests; raise --health-start-period for a slow start,"
                + " --health-timeout for a slow check, or --health-retries for brief failures"));
  }

  private static Optional<UnitCause> starting(Task task) {
    HealthCheck check = task.getSpec().getContainer().getHealthCheck();
    if (task.getStatus().getState() != TaskState.STARTING
        || task.getDesiredState() == TaskState.SHUTDOWN
        || check.getTestList().equals(List.of("NONE"))) {
      return Optional.empty();
    }
    // The managers' store does not show whether the image defines a check.
    String effect =
        check.getTestCount() > 0
            ? "not healthy yet; a task is only running once its health check has passed"
            : "still starting; if the image has a health check, it is not healthy yet";
    return Optional.of(
        new UnitCause(
            Kind.NOT_READY,
            effect,
            setting(check),
            "shorten --health-interval, or --health-start-interval during a start period, to check"
                + " sooner"));
  }

  private static String setting(HealthCheck check) {
    var options = new ArrayList<String>();
    if (check.getTestCount() > 1) {
      options.add(
          "--health-cmd \""
              + String.join(" ", check.getTestList().subList(1, check.getTestCount()))
              + "\"");
    }
    options.add("--health-interval " + duration(check.getInterval(), "30s"));
    options.add("--health-timeout " + duration(check.getTimeout(), "30s"));
    options.add("--health-retries " + (check.getRetries() == 0 ? 3 : check.getRetries()));
    options.add("--health-start-period " + duration(check.getStartPeriod(), "0s"));
    if (check.getStartPeriod() > 0) {
      options.add("--health-start-interval " + duration(check.getStartInterval(), "5s"));
    }
    return String.join(" ", options);
  }

  private static String duration(long nanos, String dockerDefault) {
    return nanos == 0 ? dockerDefault : GoDuration.format(nanos);
  }
}
