package dev.swarmsim.simulator.engine.dockerd;

import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.scheduler.model.Placement;
import dev.swarmsim.scheduler.model.RestartPolicy;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.model.TaskSpec;
import java.util.Locale;

/**
 * Converts the service spec of a request to the one that dockerd stores (moby,
 * daemon/cluster/convert). Two requests with the same result replace no task.
 */
final class StoredSpec {
  private StoredSpec() {}

  static ServiceSpec of(ServiceSpec requested) {
    ServiceSpec.Builder spec = requested.toBuilder();
    if (spec.getUpdate().hasMonitor() && spec.getUpdate().getMonitor() == 0) {
      spec.getUpdateBuilder().clearMonitor();
    }
    if (spec.getRollback().hasMonitor() && spec.getRollback().getMonitor() == 0) {
      spec.getRollbackBuilder().clearMonitor();
    }
    TaskSpec.Builder task = spec.getTaskBuilder();
    if (task.hasRestart() && !task.getRestart().hasCondition()) {
      task.getRestartBuilder().setCondition(RestartPolicy.Condition.ANY);
    }
    if (task.getContainer().getMountsCount() > 0) {
      task.getContainerBuilder().getMountsBuilderList().forEach(StoredSpec::convert);
    }
    // The in-process command edits a stored spec, and so may fill what its client had omitted.
    if (task.hasLimits() || task.hasReservations()) {
      task.clearResourcesOmitted();
    }
    if (task.getPlacement().getOmitted()
        && !task.getPlacement().equals(Placement.newBuilder().setOmitted(true).build())) {
      task.getPlacementBuilder().clearOmitted();
    }
    return spec.build();
  }

  private static void convert(Mount.Builder mount) {
    mount.clearConsistency();
    if (mount.getBind().equals(Mount.BindOptions.getDefaultInstance())) {
      mount.clearBind();
    } else {
      String propagation = mount.getBind().getPropagation().toLowerCase(Locale.ROOT);
      mount.getBindBuilder().setPropagation(propagation.isEmpty() ? "rprivate" : propagation);
    }
  }
}
