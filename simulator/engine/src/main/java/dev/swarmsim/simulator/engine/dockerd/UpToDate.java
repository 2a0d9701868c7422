package dev.swarmsim.simulator.engine.dockerd;

import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskSpec;

/**
 * Decides whether a task matches the current spec of its service (the undocumented filter {@code
 * _up-to-date}; SwarmKit, IsTaskDirty).
 *
 * <p>A task of an older spec version still matches if no field that affects tasks has changed, as
 * after scaling. If only the placement changed, SwarmKit checks whether the task's node satisfies
 * it; here the task is up to date until the orchestrator replaces it.
 */
public final class UpToDate {
  private UpToDate() {}

  /** Returns whether a task is up to date. */
  public static boolean isCurrent(Service service, Task task) {
    if (!task.getServiceId().equals(service.getId())) {
      return false;
    }
    if (task.getSpecVersion() == service.getSpecVersion()) {
      return true;
    }
    boolean sameSpec =
        withoutPlacement(task.getSpec()).equals(withoutPlacement(service.getSpec().getTask()));
    boolean sameEndpoint =
        !task.hasEndpoint()
            || task.getEndpoint().getSpec().equals(service.getSpec().getEndpoint())
            || task.getEndpoint().equals(service.getEndpoint());
    return sameSpec && sameEndpoint;
  }

  private static TaskSpec withoutPlacement(TaskSpec spec) {
    return spec.toBuilder().clearPlacement().build();
  }
}
