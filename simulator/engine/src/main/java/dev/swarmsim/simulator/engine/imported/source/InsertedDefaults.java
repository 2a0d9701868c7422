package dev.swarmsim.simulator.engine.imported.source;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.Placement;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskSpec;
import dev.swarmsim.simulator.engine.json.ServiceJson;
import java.util.Comparator;
import java.util.List;

/**
 * Removes the defaults that {@code docker service inspect} inserts into a spec. With them, the spec
 * would differ from that of its tasks, and the simulation would replace them all.
 */
final class InsertedDefaults {
  private static final ServiceSpec DEFAULTS =
      filled(TaskSpec.newBuilder().setContainer(ContainerSpec.getDefaultInstance()).build());

  private InsertedDefaults() {}

  /**
   * Returns the stored spec. A task shows it exactly; without one, each default counts as inserted.
   */
  static ServiceSpec removeFrom(ServiceSpec shown, List<Task> tasks) {
    if (!areIn(shown)) {
      return shown;
    }
    ServiceSpec.Builder spec = shown.toBuilder();
    if (shown.getUpdate().equals(DEFAULTS.getUpdate())) {
      spec.clearUpdate();
    } else if (shown.getUpdate().getMonitor() == DEFAULTS.getUpdate().getMonitor()) {
      spec.getUpdateBuilder().clearMonitor();
    }
    if (shown.getRollback().equals(DEFAULTS.getRollback())) {
      spec.clearRollback();
    } else if (shown.getRollback().getMonitor() == DEFAULTS.getRollback().getMonitor()) {
      spec.getRollbackBuilder().clearMonitor();
    }
    Placement placement = shown.getTask().getPlacement();
    return spec.setTask(
            tasks.stream()
                .sorted(
                    Comparator.comparingLong((Task task) -> task.getMeta().getCreatedAt())
                        .reversed())
                // A change of the placement alone keeps the tasks.
                .map(task -> task.getSpec().toBuilder().setPlacement(placement).build())
                .filter(own -> filled(own).getTask().equals(shown.getTask()))
                .findFirst()
                .orElseGet(() -> stripped(shown.getTask())))
        .build();
  }

  static boolean areIn(ServiceSpec shown) {
    return shown.hasUpdate()
        && shown.hasRollback()
        && filled(shown.getTask()).getTask().equals(shown.getTask());
  }

  private static ServiceSpec filled(TaskSpec task) {
    return ServiceJson.withDefaults(ServiceSpec.newBuilder().setTask(task).build());
  }

  private static TaskSpec stripped(TaskSpec shown) {
    TaskSpec usual = DEFAULTS.getTask();
    TaskSpec.Builder task = shown.toBuilder();
    if (shown.getContainer().getStopGracePeriod() == usual.getContainer().getStopGracePeriod()) {
      task.getContainerBuilder().clearStopGracePeriod();
    }
    if (shown.getContainer().getDns().equals(usual.getContainer().getDns())) {
      task.getContainerBuilder().clearDns();
    }
    if (shown.getRestart().equals(usual.getRestart())) {
      task.clearRestart();
    } else if (shown.getRestart().getDelay() == usual.getRestart().getDelay()) {
      task.getRestartBuilder().clearDelay();
    }
    return task.build();
  }
}
