package dev.swarmsim.scheduler.orchestrator;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.leader.Transactor;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.model.UpdateStatus;
import dev.swarmsim.scheduler.store.StoreEvent;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Applies the restart policy and restart delay to tasks that ended or lost their node (SwarmKit,
 * {@code orchestrator/restart}).
 *
 * <p>The replacement is created immediately with the desired state "prepared". It starts once the
 * delay has passed and the old task has stopped. There is no delay for drained nodes. The wait for
 * the old task times out a minute after the restart began, and is skipped if its node is down or
 * deleted. A task that is still waiting for its own delayed start is restarted only after that
 * start, which limits the restart rate.
 *
 * <p>With the condition "none" a task is never replaced, even if its node is lost. Each
 * orchestrator has its own supervisor for one leader term.
 */
final class RestartSupervisor {
  /** Maximum wait for the old task to stop, in virtual nanoseconds: one minute. */
  static final long WAIT_FOR_OLD_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final Transactor transactor;
  private final TaskFactory taskFactory;
  private final RestartHistory history = new RestartHistory();
  private final DelayedStarts starts = new DelayedStarts();

  RestartSupervisor(Transactor transactor, TaskFactory taskFactory) {
    this.transactor = transactor;
    this.taskFactory = taskFactory;
  }

  /** Shuts down a task and replaces it if its restart policy allows. */
  void restart(Changes changes, Service service, Task task) {
    if (starts.contains(task.getId())) {
      starts.restartAfterwards(task.getId());
      return;
    }
    if (!Tasks.isDesired(task)) {
      return;
    }
    changes.raiseDesiredState(task, TaskState.SHUTDOWN);
    if (!shouldRestart(service, task)) {
      return;
    }
    long now = changes.nowNanos();
    String nodeId = Tasks.isPerNode(service) ? task.getNodeId() : "";
    Task replacement = taskFactory.createWaiting(changes, service, task.getSlot(), nodeId);
    history.record(service, replacement, changes.wallNanos());
    Optional<Node> node = changes.node(task.getNodeId());
    boolean drained = node.filter(Tasks::isDrained).isPresent();
    long notBefore = now + (drained ? 0 : Defaults.restartDelayNanos(task.getSpec()));
    startAfter(changes, task, replacement.getId(), notBefore);
  }

  /**
   * Returns whether the restart policy calls for replacing a task that has ended or is about to. A
   * completed job task is never restarted.
   *
   * <p>Global jobs have unlimited attempts, because SwarmKit records their restarts by node but
   * looks them up without one.
   */
  boolean shouldRestart(Service service, Task task) {
    boolean completed = task.getStatus().getState() == TaskState.COMPLETE;
    boolean conditionHolds =
        switch (Defaults.restartCondition(task.getSpec())) {
          case ANY -> !(completed && service.hasJobStatus());
          case ON_FAILURE -> !completed;
          case NONE, UNRECOGNIZED -> false;
        };
    return conditionHolds
        && (service.getSpec().hasGlobalJob() || history.hasAttemptLeft(service, task));
  }

  /**
   * Returns the tasks of a slot that an update must consider: those desired to run or, if there are
   * none, the newest task if it will not be restarted, so that a new spec can revive the slot.
   * During a rollback such a task counts as missing, so that every slot returns to the old spec.
   *
   * <p>Tasks marked for removal never count. SwarmKit counts them until they are reaped if their
   * policy forbids a restart.
   */
  List<Task> updatable(Service service, List<Task> slot) {
    if (slot.size() == 1 && Tasks.isDesired(slot.getFirst())) {
      return List.of(slot.getFirst());
    }
    List<Task> desired = slot.stream().filter(Tasks::isDesired).toList();
    boolean rollingBack =
        service.getUpdateStatus().getState() == UpdateStatus.State.ROLLBACK_STARTED;
    if (!desired.isEmpty() || rollingBack) {
      return desired;
    }
    return slot.stream()
        .max(Tasks.BY_STATUS_TIME)
        .filter(newest -> newest.getDesiredStateValue() < TaskState.REMOVE_VALUE)
        .filter(newest -> !shouldRestart(service, newest))
        .map(List::of)
        .orElse(List.of());
  }

  /** Starts a task when the old one has stopped, but not before the given time. */
  void startAfter(Changes changes, Task old, String taskId, long notBeforeNanos) {
    boolean mustWait =
        !Tasks.hasEnded(old)
            && (old.getNodeId().isEmpty()
                || changes.node(old.getNodeId()).filter(node -> !Tasks.isDown(node)).isPresent());
    if (mustWait) {
      long atLatest = changes.nowNanos() + WAIT_FOR_OLD_NANOS;
      starts.addAfter(old, taskId, notBeforeNanos, atLatest);
    } else {
      starts.add(taskId, notBeforeNanos);
    }
  }

  /** Starts a task at the given time. */
  void startAt(String taskId, long timeNanos) {
    starts.add(taskId, timeNanos);
  }

  /** Returns whether the task is waiting for a delayed start. */
  boolean isWaiting(String taskId) {
    return starts.contains(taskId);
  }

  /**
   * Restores a slot's restart state after a leader change. All tasks with the newest spec except
   * the oldest count as restarts, and waiting tasks wait for the rest of their delay.
   */
  void resume(Service service, List<Task> slot, long nowNanos, long wallOffsetNanos) {
    if (slot.size() > 1) {
      long newest = slot.stream().mapToLong(Task::getSpecVersion).max().orElse(0);
      slot.stream()
          .filter(task -> task.getSpecVersion() == newest)
          .sorted(
              Comparator.comparingLong((Task task) -> task.getMeta().getCreatedAt())
                  .thenComparing(Task::getId))
          .skip(1)
          .forEach(task -> history.record(service, task, task.getMeta().getCreatedAt()));
    }
    for (Task task : slot) {
      if (task.getDesiredState() == TaskState.PREPARED
          && task.getStatus().getStateValue() <= TaskState.COMPLETE_VALUE) {
        // The previous leader's clock may have been ahead; never wait longer than the delay.
        long since = Math.min(nowNanos, Tasks.statusNanos(task) - wallOffsetNanos);
        starts.add(task.getId(), since + Defaults.restartDelayNanos(task.getSpec()));
      }
    }
  }

  void forgetService(String serviceId) {
    history.forget(serviceId);
  }

  void cancel(String taskId) {
    starts.cancel(taskId);
  }

  void committed(long nowNanos, List<StoreEvent<?>> events) {
    starts.committed(events);
    startDue(nowNanos);
  }

  void wake(long nowNanos) {
    startDue(nowNanos);
  }

  long deadlineNanos() {
    return starts.deadlineNanos();
  }

  private void startDue(long nowNanos) {
    List<DelayedStarts.Start> due = starts.takeDue(nowNanos);
    if (!due.isEmpty()) {
      Set<DelayedStarts.Start> open = new LinkedHashSet<>(due);
      Changes.submit(transactor, "restart: start waiting tasks", changes -> start(changes, open));
    }
  }

  private void start(Changes changes, Set<DelayedStarts.Start> open) {
    for (var each = open.iterator(); each.hasNext() && !changes.isFull(); ) {
      DelayedStarts.Start start = each.next();
      changes
          .task(start.taskId())
          .ifPresent(task -> changes.raiseDesiredState(task, Tasks.goal(task)));
      if (start.restartAfterwards()) {
        restartStarted(changes, start.taskId());
      } else {
        each.remove();
      }
    }
  }

  private void restartStarted(Changes changes, String taskId) {
    Optional<Task> task = changes.task(taskId);
    Optional<Service> service = task.flatMap(found -> changes.service(found.getServiceId()));
    if (service.isPresent()) {
      restart(changes, service.get(), task.get());
    }
  }
}
