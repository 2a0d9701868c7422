package dev.swarmsim.simulator.swarm.explain;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.scheduler.model.RestartPolicy;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.placement.Constraint;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.run.explain.Quantities;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/**
 * Infers from the committed objects why a task was created or stopped. Applies the orchestrators'
 * rules in reverse, and reports the first one that matches.
 */
final class TaskReasons {
  private final StoreView store;

  /**
   * @param store the objects right after the transaction in question
   */
  TaskReasons(StoreView store) {
    this.store = store;
  }

  /** Returns why a task is being stopped, and notes if it will not be replaced. */
  String ofStop(Task task) {
    Optional<Service> service = store.get(ObjectKind.SERVICE, task.getServiceId());
    boolean lost =
        service.isPresent()
            && task.getStatus().getState() != TaskState.COMPLETE
            && (ofEnd(task).isPresent() || lostNode(task, service.get()));
    boolean alone =
        lost && Defaults.restartCondition(task.getSpec()) == RestartPolicy.Condition.NONE;
    return reason(task) + (alone ? "; its restart condition is none, so it is not replaced" : "");
  }

  /** Returns whether the task ended on its own or lost its node, so its restart policy applies. */
  boolean needsRestart(Task task) {
    return ofEnd(task).isPresent()
        || isDrained(task)
        || (!task.getNodeId().isEmpty()
            && store
                .get(ObjectKind.NODE, task.getNodeId())
                .filter(node -> node.getStatus().getState() != NodeStatus.State.DOWN)
                .isEmpty());
  }

  /** Returns whether the task's node is removed, down, drained or excluded by a constraint. */
  boolean lostNode(Task task, Service service) {
    return ofNode(task, service).isPresent();
  }

  /** Returns whether the task's node is drained, in which case no restart delay applies. */
  boolean isDrained(Task task) {
    return store
        .get(ObjectKind.NODE, task.getNodeId())
        .filter(node -> node.getSpec().getAvailability() == NodeSpec.Availability.DRAIN)
        .isPresent();
  }

  private String reason(Task task) {
    Optional<Service> service = store.get(ObjectKind.SERVICE, task.getServiceId());
    if (service.isEmpty()) {
      return "service %s was removed".formatted(task.getServiceAnnotations().getName());
    }
    return ofEnd(task)
        .or(() -> ofNode(task, service.get()))
        .or(() -> ofService(task, service.get()))
        .orElse("its slot had more than one task");
  }

  /** Returns why a task was created. */
  String ofCreation(Task task) {
    Optional<Service> service = store.get(ObjectKind.SERVICE, task.getServiceId());
    Optional<Task> predecessor = predecessor(task);
    if (predecessor.isPresent()) {
      return "replaces task %s, because %s"
          .formatted(shortId(predecessor.get()), reason(predecessor.get()));
    }
    return service.map(found -> ofMode(found, task)).orElse("its service has already been removed");
  }

  /** Returns the name of a task: {@code web.3}, or {@code web.w2} if it has no slot. */
  String name(Task task) {
    String service = task.getServiceAnnotations().getName();
    boolean slotted =
        task.getSlot() != 0
            || store
                .get(ObjectKind.SERVICE, task.getServiceId())
                .filter(Service::hasJobStatus)
                .filter(found -> found.getSpec().hasReplicatedJob())
                .isPresent();
    return service
        + "."
        + (slotted ? Long.toUnsignedString(task.getSlot()) : nodeName(task.getNodeId()));
  }

  /** Returns the host name of a node, or its id if the name is unknown. */
  String nodeName(String nodeId) {
    return store
        .get(ObjectKind.NODE, nodeId)
        .map(node -> node.getDescription().getHostname())
        .filter(hostname -> !hostname.isEmpty())
        .orElse(nodeId);
  }

  static String shortId(Task task) {
    return task.getId().substring(0, Math.min(12, task.getId().length()));
  }

  private static Optional<String> ofEnd(Task task) {
    String error = task.getStatus().getErr();
    String text = error.isEmpty() ? task.getStatus().getMessage() : error;
    return switch (task.getStatus().getState()) {
      case COMPLETE -> Optional.of("it had finished");
      case FAILED -> Optional.of("it failed: " + text);
      case REJECTED -> Optional.of("it was rejected: " + text);
      case ORPHANED -> Optional.of("it was orphaned: " + text);
      case NEW,
          PENDING,
          ASSIGNED,
          ACCEPTED,
          PREPARING,
          PREPARED,
          STARTING,
          RUNNING,
          SHUTDOWN,
          REMOVE,
          UNRECOGNIZED ->
          Optional.empty();
    };
  }

  private Optional<String> ofNode(Task task, Service service) {
    if (task.getNodeId().isEmpty()) {
      return Optional.empty();
    }
    Optional<Node> node = store.get(ObjectKind.NODE, task.getNodeId());
    if (node.isEmpty()) {
      return Optional.of("node %s was removed".formatted(task.getNodeId()));
    }
    String name = nodeName(task.getNodeId());
    if (node.get().getStatus().getState() == NodeStatus.State.DOWN) {
      return Optional.of(
          "node %s is down: %s".formatted(name, node.get().getStatus().getMessage()));
    }
    if (isDrained(task)) {
      return Optional.of("node %s is drained".formatted(name));
    }
    boolean meets =
        Constraint.allMatch(
            Constraint.parseOrNone(service.getSpec().getTask().getPlacement()), node.get());
    return meets
        ? Optional.empty()
        : Optional.of("node %s does not meet the service's constraints".formatted(name));
  }

  private static Optional<String> ofService(Task task, Service service) {
    if (task.getDesiredState() == TaskState.REMOVE) {
      return Optional.of(
          service.getSpec().hasReplicated()
              ? ofReplicas(service)
              : "a newer iteration of the job has begun");
    }
    if (task.getSpecVersion() != service.getSpecVersion()) {
      return Optional.of(
          switch (service.getUpdateStatus().getState()) {
            case ROLLBACK_STARTED, ROLLBACK_PAUSED, ROLLBACK_COMPLETED ->
                "the service is rolled back";
            case UNKNOWN, UPDATING, PAUSED, COMPLETED, UNRECOGNIZED -> "the service is updated";
          });
    }
    return Optional.empty();
  }

  private static String ofReplicas(Service service) {
    return "the service specifies "
        + Quantities.count(service.getSpec().getReplicated().getReplicas(), "replica");
  }

  private static String ofMode(Service service, Task task) {
    return switch (service.getSpec().getModeCase()) {
      case REPLICATED -> ofReplicas(service);
      case GLOBAL -> "the service runs on every eligible node";
      case REPLICATED_JOB, GLOBAL_JOB ->
          String.format(Locale.ROOT, "iteration %d of the job", task.getJobIteration());
      case MODE_NOT_SET -> "";
    };
  }

  /**
   * Returns the newest stopped or stopping task of the same slot or, without slots, of the same
   * node.
   */
  Optional<Task> predecessor(Task task) {
    return store.tasksInSlotOf(task).stream()
        .filter(other -> !other.getId().equals(task.getId()))
        .filter(other -> other.getJobIteration() == task.getJobIteration())
        .filter(TaskReasons::isGivenUp)
        .max(
            Comparator.comparingLong((Task other) -> other.getMeta().getCreatedAt())
                .thenComparing(Task::getId));
  }

  /**
   * Includes tasks that are about to stop: a start-first update keeps the old task until the new
   * one runs.
   */
  private static boolean isGivenUp(Task task) {
    return task.getDesiredStateValue() > TaskState.RUNNING_VALUE
        || task.getStatus().getStateValue() > TaskState.RUNNING_VALUE;
  }
}
