package dev.swarmsim.scheduler.orchestrator;

import dev.swarmsim.scheduler.leader.Transactor;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.UpdateConfig.FailureAction;
import dev.swarmsim.scheduler.store.StoreEvent;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Rolling update of one service to one spec (SwarmKit, {@code orchestrator/update}).
 *
 * <p>While slots remain, failures are processed before the next slot is dispatched to a worker.
 * After the last slot, failures are queued until all workers finish, and then processed with those
 * of the final monitoring period.
 */
final class RollingUpdate {
  private final Service service;
  private final RollingUpdateConfig settings;
  private final UpdateProgress progress;
  private final UpdateMonitor watch = new UpdateMonitor();
  private final Deque<List<Task>> slots;
  private final int slotCount;
  private final UpdateWorkers workers;
  private final Deque<String> pendingFailures = new ArrayDeque<>();
  private Phase phase = Phase.DISPATCHING;
  private boolean stopped;
  private boolean cancelled;
  private long monitorEndNanos = Long.MAX_VALUE;
  private long nowNanos;

  /**
   * Creates an update.
   *
   * @param outdated the slots to replace, in order; at least one
   * @param awaited the ids of the replacements that a resumed update was waiting for
   */
  RollingUpdate(
      Transactor transactor,
      TaskFactory taskFactory,
      RestartSupervisor restarts,
      Service service,
      List<List<Task>> outdated,
      Set<String> awaited,
      long nowNanos) {
    this.service = service;
    this.settings = RollingUpdateConfig.of(service);
    this.progress = new UpdateProgress(transactor, service.getId());
    this.slots = new ArrayDeque<>(outdated);
    this.slotCount = outdated.size();
    awaited.stream().sorted().forEach(watch::created);
    this.nowNanos = nowNanos;
    long parallelism = settings.parallelism();
    long count = parallelism == 0 ? slotCount : Math.min(parallelism, slotCount);
    this.workers =
        new UpdateWorkers(
            Stream.generate(
                    () -> new UpdateWorker(transactor, taskFactory, restarts, settings, watch))
                .limit(Math.max(0, count))
                .toList());
  }

  private enum Phase {
    DISPATCHING,
    DRAINING,
    MONITORING,
    DONE
  }

  /** Marks the service as updating and starts the update. */
  void begin() {
    if (!service.hasUpdateStatus()) {
      progress.started();
    }
    advance(nowNanos);
  }

  /** Returns whether this update targets the given service's spec. */
  boolean targetsSpecOf(Service other) {
    return service.getSpec().equals(other.getSpec());
  }

  /** Cancels the update; later events are ignored. */
  void cancel() {
    cancelled = true;
    phase = Phase.DONE;
  }

  boolean isDone() {
    return phase == Phase.DONE;
  }

  long deadlineNanos() {
    long deadline = phase == Phase.MONITORING ? monitorEndNanos : Long.MAX_VALUE;
    return phase == Phase.DONE ? Long.MAX_VALUE : Math.min(deadline, workers.deadlineNanos());
  }

  /** Records a change to a task of this service; {@link #advance} acts on it. */
  void taskChanged(StoreEvent<Task> change) {
    Task task = change.object();
    boolean ended = change.after().filter(Tasks::hasEnded).isPresent();
    if (ended && settings.failureAction() != FailureAction.CONTINUE) {
      pendingFailures.addLast(task.getId());
    }
    workers.taskChanged(task.getId());
  }

  void advance(long nowNanos) {
    this.nowNanos = Math.max(this.nowNanos, nowNanos);
    if (cancelled) {
      return;
    }
    if (phase == Phase.DISPATCHING) {
      processFailures();
    }
    workers.advance(this.nowNanos);
    if (phase == Phase.DISPATCHING) {
      dispatch();
    }
    if (phase == Phase.DRAINING && workers.allIdle()) {
      phase = stopped ? Phase.DONE : Phase.MONITORING;
      monitorEndNanos = this.nowNanos + settings.finalMonitorNanos();
    }
    if (phase == Phase.MONITORING) {
      monitor();
    }
  }

  private void dispatch() {
    while (workers.anyIdle() && !slots.isEmpty()) {
      workers.begin(service.getId(), slots.removeFirst(), () -> advance(nowNanos));
    }
    if (slots.isEmpty()) {
      phase = Phase.DRAINING;
    }
  }

  private void processFailures() {
    while (!pendingFailures.isEmpty()) {
      if (exceedsFailureRatio(pendingFailures.removeFirst())) {
        slots.clear();
        phase = Phase.DRAINING;
        return;
      }
    }
  }

  private void monitor() {
    boolean over = nowNanos >= monitorEndNanos;
    while (!pendingFailures.isEmpty() && !over) {
      over = exceedsFailureRatio(pendingFailures.removeFirst());
    }
    if (over) {
      phase = Phase.DONE;
      if (!stopped) {
        progress.completed();
      }
    }
  }

  /** Counts an ended task and applies the failure action if the failure ratio is exceeded. */
  private boolean exceedsFailureRatio(String taskId) {
    long monitorNanos =
        phase == Phase.MONITORING ? settings.finalMonitorNanos() : settings.monitorNanos();
    if (!watch.countsAsFailure(taskId, nowNanos, monitorNanos)
        || (float) watch.failures() / slotCount <= settings.maxFailureRatio()) {
      return false;
    }
    String cause = " due to failure or early termination of task " + taskId;
    switch (settings.failureAction()) {
      case PAUSE -> {
        stopped = true;
        progress.paused("update paused" + cause);
      }
      case ROLLBACK -> {
        if (RollingUpdateConfig.isRollingBack(service)) {
          // A rollback is never rolled back. SwarmKit keeps monitoring and finally marks it
          // completed, even though it is paused.
          progress.paused("rollback paused" + cause);
        } else {
          stopped = true;
          progress.rolledBack("update rolled back" + cause);
        }
      }
      case CONTINUE, UNRECOGNIZED -> {}
    }
    return true;
  }
}
