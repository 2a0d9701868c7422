package dev.swarmsim.simulator.swarm.rehearsal;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.model.UpdateConfig;
import dev.swarmsim.scheduler.placement.NodeUsage;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.imported.NodeContents;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Decides when a swarm has finished reacting to a step. Some swarms never converge, so pending
 * tasks, blocked updates and restart loops count as finished too.
 */
final class Quiescence {
  /** Exits in one slot, with one spec, that make a restart loop. */
  private static final int LOOP_EXITS = 5;

  private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(6);

  /** Covers several elections, and the heartbeat timeout after them. */
  private static final long DETECTION_NANOS = TimeUnit.MINUTES.toNanos(2);

  /** The longest wait for a task's next state; a longer restart delay is a schedule. */
  private static final long TRANSITION_NANOS = TimeUnit.MINUTES.toNanos(15);

  /** The scheduler forgets failures after five minutes, in which it tries about this many nodes. */
  private static final int MAX_AVOIDED_NODES = 12;

  private final SwarmProbe probe;
  private final NodeContents contents;
  private final Map<String, Long> changedNanos = new HashMap<>();
  private final Map<Slot, Integer> exits = new HashMap<>();
  private long disturbedNanos;

  private record Slot(String serviceId, long specVersion, long number, String nodeId) {
    static Slot of(Task task) {
      return new Slot(
          task.getServiceId(),
          task.getSpecVersion(),
          task.getSlot(),
          task.getSlot() == 0 ? task.getNodeId() : "");
    }
  }

  Quiescence(SwarmProbe probe, NodeContents contents) {
    this.contents = contents;
    this.probe = probe;
  }

  /** Restarts the wait, after a step. */
  void disturb(long nowNanos) {
    disturbedNanos = nowNanos;
    exits.values().removeIf(count -> count < LOOP_EXITS);
  }

  /** Returns whether the event is the end of a task that no manager had requested. */
  static boolean isExit(StoreEvent<Task> event) {
    return event.before().filter(task -> !hasEnded(task)).isPresent()
        && event.after().filter(task -> hasEnded(task) && SwarmState.isDesired(task)).isPresent();
  }

  static boolean hasEnded(Task task) {
    return task.getStatus().getStateValue() > TaskState.RUNNING_VALUE;
  }

  void committed(StoreCommit commit) {
    for (StoreEvent<?> event : commit.events()) {
      if (event.about(ObjectKind.TASK).filter(Quiescence::isExit).isPresent()) {
        exits.merge(Slot.of((Task) event.object()), 1, Integer::sum);
      }
      if (event.object() instanceof Task task && event.after().isPresent() && !loops(task)) {
        changedNanos.put(task.getServiceId(), commit.timeNanos());
      } else if (event.object() instanceof Service service) {
        changedNanos.put(service.getId(), commit.timeNanos());
      }
    }
  }

  private boolean loops(Task task) {
    int count = exits.getOrDefault(Slot.of(task), 0);
    if (count < LOOP_EXITS || task.getSlot() == 0 || !contents.restricts(task.getSpec())) {
      return count >= LOOP_EXITS;
    }
    // The scheduler avoids a node after five failures there, and may then find one that works.
    long rejecting =
        probe.store().all(ObjectKind.NODE).stream()
            .filter(node -> contents.rejection(task.getSpec(), node.getId()).isPresent())
            .limit(MAX_AVOIDED_NODES)
            .count();
    return count >= LOOP_EXITS * (rejecting + 1);
  }

  /** Returns the ids of the services in a restart loop. */
  Set<String> restarting() {
    return probe.store().all(ObjectKind.TASK).stream()
        .filter(task -> SwarmState.isDesired(task) && loops(task))
        .map(Task::getServiceId)
        .collect(Collectors.toSet());
  }

  boolean isReached(long nowNanos) {
    long waitedNanos = nowNanos - disturbedNanos;
    if (waitedNanos < QUIET_NANOS) {
      return false;
    }
    probe.refresh();
    StoreView store = probe.store();
    if (!probe.isWritable()) {
      return waitedNanos >= DETECTION_NANOS;
    }
    return (waitedNanos >= DETECTION_NANOS
            || store.all(ObjectKind.NODE).stream().allMatch(this::isCurrent))
        && store.all(ObjectKind.SERVICE).stream()
            .allMatch(service -> isQuiet(store, service, nowNanos));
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
        && !loops(task)
        && (completes || !probe.isRunning(task));
  }
}
