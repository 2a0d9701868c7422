package dev.swarmsim.scheduler.orchestrator;

import dev.swarmsim.scheduler.leader.ControlLoop;
import dev.swarmsim.scheduler.leader.Transactor;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.Placement;
import dev.swarmsim.scheduler.model.Resources;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.placement.AvailableResources;
import dev.swarmsim.scheduler.placement.Constraint;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import java.util.ArrayList;
import java.util.List;

/**
 * Rejects tasks whose node no longer meets their constraints or reservations (SwarmKit, {@code
 * orchestrator/constraintenforcer}).
 *
 * <p>It checks every active node at startup and whenever the node changes. It uses the service's
 * current constraints, or the task's if the service was deleted. Reservations are counted in task
 * id order, and tasks that do not fit are rejected. A missing generic resource rejects the task
 * that holds it and ends the check of that node.
 */
public final class ConstraintEnforcer implements ControlLoop {
  private final Transactor transactor;

  public ConstraintEnforcer(Transactor transactor) {
    this.transactor = transactor;
  }

  @Override
  public void start(long nowNanos) {
    transactor.view().all(ObjectKind.NODE).forEach(node -> submit(node.getId()));
  }

  @Override
  public void committed(long nowNanos, List<StoreEvent<?>> events) {
    for (StoreEvent<?> event : events) {
      event
          .about(ObjectKind.NODE)
          .filter(change -> change.before().isPresent() && change.after().isPresent())
          .ifPresent(change -> submit(change.object().getId()));
    }
  }

  @Override
  public void wake(long nowNanos) {
    // This loop has no timers.
  }

  @Override
  public long deadlineNanos() {
    return Long.MAX_VALUE;
  }

  private void submit(String nodeId) {
    Changes.submit(
        transactor,
        "constraint enforcer: check node " + nodeId,
        changes ->
            changes
                .node(nodeId)
                .filter(node -> node.getSpec().getAvailability() == NodeSpec.Availability.ACTIVE)
                .ifPresent(node -> enforce(changes, node)));
  }

  private static void enforce(Changes changes, Node node) {
    for (Task task : noncompliant(changes, node)) {
      if (changes.isFull()) {
        return;
      }
      Task.Builder rejected = task.toBuilder();
      rejected
          .getStatusBuilder()
          .setState(TaskState.REJECTED)
          .setTimestamp(changes.wallNanos())
          .setMessage("task rejected by constraint enforcer")
          .setErr("assigned node no longer meets constraints");
      changes.update(rejected.build());
    }
  }

  private static List<Task> noncompliant(Changes changes, Node node) {
    AvailableResources available = new AvailableResources(node.getDescription().getResources());
    List<Task> rejected = new ArrayList<>();
    for (Task task : changes.view().tasksOfNode(node.getId())) {
      if (!isAlive(task)) {
        continue;
      }
      Resources held = held(task);
      List<Constraint> constraints = Constraint.parseOrNone(placement(changes, task));
      if (!Constraint.allMatch(constraints, node)
          || held.getMemoryBytes() > available.memoryBytes()
          || held.getNanoCpus() > available.nanoCpus()) {
        rejected.add(task);
      } else if (!available.hasUnits(held)) {
        rejected.add(task);
        break;
      } else {
        available.reserve(held);
      }
    }
    return rejected;
  }

  /** Returns a task's reservations, with its assigned generic resources in place of counts. */
  private static Resources held(Task task) {
    return task.getSpec().getReservations().toBuilder()
        .clearGeneric()
        .addAllGeneric(task.getAssignedGenericList())
        .build();
  }

  private static boolean isAlive(Task task) {
    int desired = task.getDesiredStateValue();
    return desired >= TaskState.ASSIGNED_VALUE
        && desired <= TaskState.COMPLETE_VALUE
        && task.getStatus().getStateValue() < TaskState.COMPLETE_VALUE;
  }

  private static Placement placement(Changes changes, Task task) {
    return changes
        .service(task.getServiceId())
        .map(service -> service.getSpec().getTask().getPlacement())
        .orElse(task.getSpec().getPlacement());
  }
}
