package dev.swarmsim.scheduler.orchestrator;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.placement.Constraint;
import java.util.Comparator;
import java.util.Optional;

/** Queries on tasks and nodes that the orchestrators share. */
final class Tasks {
  /**
   * Oldest status first; ties go to the lower id. A task whose time is unknown counts as oldest.
   */
  static final Comparator<Task> BY_STATUS_TIME =
      Comparator.comparingLong((Task task) -> statusNanos(task)).thenComparing(Task::getId);

  private Tasks() {}

  /** Returns whether the task is still desired to run or, for jobs, to complete. */
  static boolean isDesired(Task task) {
    return task.getDesiredStateValue() <= TaskState.COMPLETE_VALUE;
  }

  /** Returns the desired state that the task gets when it is started. */
  static TaskState goal(Task task) {
    return task.hasJobIteration() ? TaskState.COMPLETE : TaskState.RUNNING;
  }

  /** Returns whether a service has one task per node instead of slots. */
  static boolean isPerNode(Service service) {
    return service.getSpec().hasGlobal() || service.getSpec().hasGlobalJob();
  }

  /** Returns whether a node meets a service's constraints. */
  static boolean meetsConstraints(Service service, Node node) {
    return Constraint.allMatch(
        Constraint.parseOrNone(service.getSpec().getTask().getPlacement()), node);
  }

  /** Returns whether the task is in a terminal state. */
  static boolean hasEnded(Task task) {
    return task.getStatus().getStateValue() > TaskState.RUNNING_VALUE;
  }

  /** Returns when the task's status was stored or, if that is unknown, reported. */
  static long statusNanos(Task task) {
    long applied = task.getStatus().getAppliedAt();
    return applied != 0 ? applied : task.getStatus().getTimestamp();
  }

  /** Returns whether tasks cannot stay on a node: it is deleted, down or drained. */
  static boolean isLost(Optional<Node> node) {
    return node.isEmpty() || isDown(node.get()) || isDrained(node.get());
  }

  static boolean isDown(Node node) {
    return node.getStatus().getState() == NodeStatus.State.DOWN;
  }

  static boolean isPaused(Node node) {
    return node.getSpec().getAvailability() == NodeSpec.Availability.PAUSE;
  }

  static boolean isDrained(Node node) {
    return node.getSpec().getAvailability() == NodeSpec.Availability.DRAIN;
  }
}
