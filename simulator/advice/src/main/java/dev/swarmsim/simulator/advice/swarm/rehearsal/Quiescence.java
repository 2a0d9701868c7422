package dev.swarmsim.simulator.advice.swarm.rehearsal;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.model.UpdateConfig;
import dev.swarmsim.scheduler.placement.NodeUsage;
import dev.swarmsim.scheduler.placement.SchedulerLoop;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.check.StoreCommit;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Decides when a swarm has finished reacting to a step. Some swarms never converge, so pending
 * tasks, blocked updates and restart loops count as finished too.
 */
final class Quiescence {
  private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(6);

  /** Covers several elections, and the heartbeat timeout after them. */
  private static final long DETECTION_NANOS = TimeUnit.MINUTES.toNanos(2);

  /** The longest wait for a task's next state; a longer restart delay is a schedule. */
  private static final long TRANSITION_NANOS = TimeUnit.MINUTES.toNanos(15);

  /** Covers the scheduler's debounce, and the commits in which it follows a node's new state. */
  private static final long REACTION_NANOS = 4 * SchedulerLoop.DEBOUNCE_NANOS;

  private final SwarmProbe probe;
  private final RestartLoops loops;
  private final Map<String, Long> changedNanos = new HashMap<>();

  private long disturbedNanos;
  private long nodeChangedNanos;

  Quiescence(SwarmProbe probe, RestartLoops loops) {
    this.loops = loops;
    this.probe = probe;
  }

  /** Restarts the wait, after a step. */
  void disturb(long nowNanos) {
    disturbedNanos = nowNanos;
    loops.forgetOccasionalExits();
  }

  void committed(StoreCommit commit) {
    for (StoreEvent<?> event : commit.events()) {
      event.about(ObjectKind.TASK).ifPresent(change -> loops.changed(change, commit.timeNanos()));
      if (event.object() instanceof Task task
          && event.after().isPresent()
          && !loops.contains(task)) {
        changedNanos.put(task.getServiceId(), commit.timeNanos());
      } else if (event.object() instanceof Service service) {
        changedNanos.put(service.getId(), commit.timeNanos());
      } else if (event.object() instanceof Node) {
        nodeChangedNanos = commit.timeNanos();
      }
    }
  }

  boolean isReached(long nowNanos) {
    long waitedNanos = nowNanos - disturbedNanos;
    if (waitedNanos < QUIET_NANOS) {
      return false;
    }
    probe.refresh();
    loops.forgetRecovered(nowNanos);
    StoreView store = probe.store();
    if (!probe.isWritable()) {
      return waitedNanos >= DETECTION_NANOS;
    }
    return (waitedNanos >= DETECTION_NANOS
            || (nowNanos - nodeChangedNanos >= REACTION_NANOS
                && store.all(ObjectKind.NODE).stream().allMatch(this::isCurrent)))
        && store.all(ObjectKind.SERVICE).stream()
            .allMatch(service -> isQuiet(store, service, nowNanos))
        && !mayEndLoop(nowNanos);
  }

  /** Any change can end a restart loop, as the start of a database does for its clients. */
  private boolean mayEndLoop(long nowNanos) {
    long lastNanos = changedNanos.values().stream().reduce(disturbedNanos, Math::max);
    return nowNanos - lastNanos < DETECTION_NANOS && loops.mayRecoverAfter(lastNanos);
  }

  /** Returns whether the managers have noticed the node's real state. */
  private boolean isCurrent(Node node) {
    return node.getRole() == node.getSpec().getDesiredRole()
        && node.getStatus().getState()
            == (probe.isUp(node.getId()) ? NodeStatus.State.READY : NodeStatus.State.DOWN);
  }

  private boolean isQuiet(StoreView store, Service service, long nowNanos) {
    long quietNanos = nowNanos - changedNanos.getOrDefault(service.getId(), 0L);
    long requiredNanos =
        switch (service.getUpdateStatus().getState()) {
          case UPDATING -> longestPauseNanos(Defaults.update(service.getSpec()));
          case ROLLBACK_STARTED -> longestPauseNanos(Defaults.rollback(service.getSpec()));
          default -> QUIET_NANOS;
        };
    return quietNanos >= requiredNanos
        && (quietNanos >= TRANSITION_NANOS
            || store.tasksOfService(service.getId()).stream().noneMatch(this::isInTransition));
  }

  /** The updater waits for its delay, and then monitors for at least as long. */
  private static long longestPauseNanos(UpdateConfig config) {
    return 2 * config.getDelay() + Defaults.monitorNanos(config) + DETECTION_NANOS;
  }

  private boolean isInTransition(Task task) {
    // A task on a lost node is replaced only when its own restart delay has ended.
    boolean progresses =
        probe.isUp(task.getNodeId()) || task.getDesiredState() == TaskState.PREPARED;
    // A job that the step has started is finished when its tasks complete, not when they run.
    boolean completes =
        task.hasJobIteration()
            && changedNanos.getOrDefault(task.getServiceId(), 0L) > disturbedNanos;
    return NodeUsage.isCharged(task)
        && progresses
        && !loops.contains(task)
        && (completes || !probe.isRunning(task));
  }
}
