package dev.swarmsim.scheduler.orchestrator;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskSpec;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.placement.Constraint;
import java.util.Optional;

/**
 * Decides which tasks a service update must replace (SwarmKit, {@code orchestrator/task.go}). A
 * task is outdated if it has a different spec version and its task spec or endpoint spec differs;
 * allocated port numbers are ignored. A task is kept if only the placement changed and its node
 * satisfies the new constraints. Scaling never outdates a task.
 */
public final class Outdated {
  private Outdated() {}

  /**
   * Returns whether the task must be replaced.
   *
   * @param node the node the task is on; empty if it has none or the node is gone
   */
  public static boolean isOutdated(Service service, Task task, Optional<Node> node) {
    if (service.getSpecVersion() == task.getSpecVersion()) {
      return false;
    }
    TaskSpec desired = ignoringUnneededAuth(service.getSpec().getTask(), task);
    if (differsInPlacementOnly(desired, task.getSpec())
        && node.filter(found -> satisfies(desired, found)).isPresent()) {
      return false;
    }
    return !desired.equals(task.getSpec())
        || service.getSpec().hasEndpoint() != task.getEndpoint().hasSpec()
        || !service.getSpec().getEndpoint().equals(task.getEndpoint().getSpec());
  }

  private static boolean differsInPlacementOnly(TaskSpec desired, TaskSpec own) {
    return !desired.getPlacement().equals(own.getPlacement())
        && desired.toBuilder()
            .clearPlacement()
            .build()
            .equals(own.toBuilder().clearPlacement().build());
  }

  private static boolean satisfies(TaskSpec desired, Node node) {
    return Constraint.allMatch(Constraint.parseOrNone(desired.getPlacement()), node);
  }

  /** New registry credentials do not replace a task that has already pulled its image. */
  private static TaskSpec ignoringUnneededAuth(TaskSpec desired, Task task) {
    String own = task.getSpec().getContainer().getRegistryAuth();
    int state = task.getStatus().getStateValue();
    boolean pulled =
        state > TaskState.PREPARING_VALUE
            && state <= TaskState.RUNNING_VALUE
            && task.getDesiredStateValue() <= TaskState.RUNNING_VALUE;
    return pulled && !own.equals(desired.getContainer().getRegistryAuth())
        ? desired.toBuilder()
            .setContainer(desired.getContainer().toBuilder().setRegistryAuth(own))
            .build()
        : desired;
  }
}
