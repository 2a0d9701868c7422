package dev.swarmsim.scheduler.orchestrator;

import dev.swarmsim.scheduler.leader.Transactor;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.model.UpdateConfig;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import java.util.List;
import java.util.Optional;

/**
 * Updates one slot at a time: creates the new task, waits without a timeout until it runs, then
 * pauses for the update delay.
 */
final class UpdateWorker {
  private final Transactor transactor;
  private final TaskFactory taskFactory;
  private final RestartSupervisor restarts;
  private final RollingUpdateConfig settings;
  private final UpdateMonitor watch;
  private Phase phase = Phase.IDLE;
  // Phase to enter once the transaction in flight is committed.
  private Phase afterWriting = Phase.IDLE;
  private List<Task> slot = List.of();
  private String taskId = "";
  private long pauseEndNanos;

  UpdateWorker(
      Transactor transactor,
      TaskFactory taskFactory,
      RestartSupervisor restarts,
      RollingUpdateConfig settings,
      UpdateMonitor watch) {
    this.transactor = transactor;
    this.taskFactory = taskFactory;
    this.restarts = restarts;
    this.settings = settings;
    this.watch = watch;
  }

  private enum Phase {
    /** Waiting for a slot. */
    IDLE,
    /** Returns a transaction is in flight. */
    WRITING,
    /** Waiting for the delayed start of an existing task. */
    STARTING,
    /** Waiting for the new task to run. */
    AWAITING_RUNNING,
    /** Waiting for the update delay after a slot. */
    PAUSING
  }

  boolean isIdle() {
    return phase == Phase.IDLE;
  }

  /**
   * Returns the id of the task that must change before this worker can continue, if there is one.
   */
  Optional<String> awaitedTask() {
    return phase != Phase.AWAITING_RUNNING
        ? Optional.empty()
        : transactor
            .view()
            .get(ObjectKind.TASK, taskId)
            .filter(task -> task.getStatus().getStateValue() < TaskState.RUNNING_VALUE)
            .map(Task::getId);
  }

  long deadlineNanos() {
    return phase == Phase.PAUSING ? pauseEndNanos : Long.MAX_VALUE;
  }

  /** Starts updating a slot, and calls {@code then} once the first transaction is committed. */
  void begin(String serviceId, List<Task> slot, Runnable then) {
    this.slot = slot;
    phase = Phase.WRITING;
    Changes.submit(
        transactor,
        "update: replace slot of service " + serviceId,
        changes -> write(changes, serviceId),
        () -> {
          phase = afterWriting;
          then.run();
        });
  }

  /** Moves to the next phase if the current one is complete. */
  void advance(long nowNanos) {
    StoreView view = transactor.view();
    switch (phase) {
      case IDLE, WRITING -> {}
      case STARTING -> {
        if (!restarts.isWaiting(taskId)) {
          pause(nowNanos);
        }
      }
      case AWAITING_RUNNING -> checkRunning(nowNanos, view.get(ObjectKind.TASK, taskId));
      case PAUSING -> {}
    }
    if (phase == Phase.PAUSING && nowNanos >= pauseEndNanos) {
      phase = Phase.IDLE;
    }
  }

  private void checkRunning(long nowNanos, Optional<Task> task) {
    if (task.isEmpty()) {
      // A scale-down deleted the task before it ran, so there is nothing to wait for.
      pause(nowNanos);
    } else if (task.get().getStatus().getStateValue() >= TaskState.RUNNING_VALUE
        && !restarts.isWaiting(taskId)) {
      watch.started(taskId, nowNanos);
      boolean running = task.get().getStatus().getState() == TaskState.RUNNING;
      if (settings.order() == UpdateConfig.Order.START_FIRST && running) {
        List<Task> old = slot;
        Changes.submit(
            transactor,
            "update: stop replaced tasks",
            changes ->
                current(changes, old)
                    .forEach(one -> changes.raiseDesiredState(one, TaskState.SHUTDOWN)));
      }
      pause(nowNanos);
    }
  }

  private void pause(long nowNanos) {
    pauseAfterWriting(nowNanos);
    phase = Phase.PAUSING;
  }

  private void pauseAfterWriting(long nowNanos) {
    pauseEndNanos = nowNanos + settings.delayNanos();
    afterWriting = Phase.PAUSING;
  }

  private void write(Changes changes, String serviceId) {
    Optional<Service> service = changes.service(serviceId);
    List<Task> tasks = current(changes, slot);
    if (service.isEmpty() || tasks.isEmpty()) {
      pauseAfterWriting(changes.nowNanos());
      return;
    }
    Optional<Task> fresh = fresh(changes, service.get(), tasks);
    if (fresh.isPresent()) {
      keep(changes, fresh.get(), tasks);
    } else {
      replace(changes, service.get(), tasks);
    }
  }

  /** Returns the up-to-date task to keep, preferring one that has already been started. */
  private static Optional<Task> fresh(Changes changes, Service service, List<Task> tasks) {
    List<Task> upToDate =
        tasks.stream()
            .filter(Tasks::isDesired)
            .filter(task -> !Outdated.isOutdated(service, task, changes.node(task.getNodeId())))
            .toList();
    return upToDate.stream()
        .filter(task -> task.getDesiredState() == TaskState.RUNNING)
        .findFirst()
        .or(() -> upToDate.stream().reduce((_, b) -> b));
  }

  private void keep(Changes changes, Task fresh, List<Task> tasks) {
    List<Task> siblings =
        tasks.stream().filter(task -> !task.getId().equals(fresh.getId())).toList();
    taskId = fresh.getId();
    if (watch.awaits(taskId)) {
      slot = siblings;
      afterWriting = Phase.AWAITING_RUNNING;
      return;
    }
    siblings.forEach(task -> changes.raiseDesiredState(task, TaskState.SHUTDOWN));
    if (fresh.getDesiredState() == TaskState.RUNNING) {
      pauseAfterWriting(changes.nowNanos());
      return;
    }
    if (siblings.isEmpty()) {
      restarts.startAt(taskId, changes.nowNanos());
    } else {
      restarts.startAfter(changes, siblings.get(siblings.size() - 1), taskId, changes.nowNanos());
    }
    afterWriting = Phase.STARTING;
  }

  private void replace(Changes changes, Service service, List<Task> tasks) {
    List<Task> stillDesired = tasks.stream().filter(Tasks::isDesired).toList();
    if (stillDesired.isEmpty() && slot.stream().anyMatch(Tasks::isDesired)) {
      // The task was shut down in the meantime, either by a restart or permanently.
      pauseAfterWriting(changes.nowNanos());
      return;
    }
    Task first = tasks.get(0);
    String nodeId = Tasks.isPerNode(service) ? first.getNodeId() : "";
    long now = changes.nowNanos();
    Task updated = taskFactory.createWaiting(changes, service, first.getSlot(), nodeId);
    taskId = updated.getId();
    watch.created(taskId);
    if (settings.order() == UpdateConfig.Order.START_FIRST) {
      restarts.startAt(taskId, now);
    } else {
      stillDesired.forEach(task -> changes.raiseDesiredState(task, TaskState.SHUTDOWN));
      Task last = stillDesired.isEmpty() ? tasks.getLast() : stillDesired.getLast();
      restarts.startAfter(changes, last, taskId, now);
    }
    afterWriting = Phase.AWAITING_RUNNING;
  }

  private static List<Task> current(Changes changes, List<Task> slot) {
    return slot.stream().flatMap(task -> changes.task(task.getId()).stream()).toList();
  }
}
