package dev.swarmsim.simulator.advice.swarm.rehearsal;

import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.simulator.engine.imported.NodeContents;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Finds the slots whose tasks keep ending by themselves, and notices when one recovers. */
final class RestartLoops {
  /** Exits in one slot, with one spec, that make a restart loop. */
  private static final int LOOP_EXITS = 5;

  /** The scheduler forgets failures after five minutes, in which it tries about this many nodes. */
  private static final int MAX_AVOIDED_NODES = 12;

  /** A loop ends when a container runs twice as long as any earlier one, and this much longer. */
  private static final long RECOVERY_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final SwarmProbe probe;
  private final NodeContents contents;
  private final Map<Slot, History> histories = new HashMap<>();

  private record Slot(String serviceId, long specVersion, long number, String nodeId) {
    static Slot of(Task task) {
      String nodeId = task.getSlot() == 0 ? task.getNodeId() : "";
      return new Slot(task.getServiceId(), task.getSpecVersion(), task.getSlot(), nodeId);
    }
  }

  /** A slot since its first exit. */
  private static final class History {
    int exits;
    long exitedNanos;
    boolean failed;

    String startedTaskId = "";
    long startedNanos;

    /** How long a task must run to end the loop; 0 if all earlier ones were rejected. */
    long requiredNanos;
  }

  /**
   * The loops at one time.
   *
   * @param restarting the ids of the services with a slot in a loop
   * @param unsteady the ids of those among them in which no other slot runs
   * @param ignored accepts the short-lived tasks of a steady service, which do not count as
   *     replicas
   */
  record Status(Set<String> restarting, Set<String> unsteady, Predicate<Task> ignored) {}

  RestartLoops(SwarmProbe probe, NodeContents contents) {
    this.probe = probe;
    this.contents = contents;
  }

  /** Returns whether the event is the end of a task that no manager had requested. */
  static boolean isExit(StoreEvent<Task> event) {
    return event.before().filter(task -> !hasEnded(task)).isPresent()
        && event.after().filter(task -> hasEnded(task) && SwarmState.isDesired(task)).isPresent();
  }

  static boolean hasEnded(Task task) {
    return task.getStatus().getStateValue() > TaskState.RUNNING_VALUE;
  }

  void changed(StoreEvent<Task> event, long nowNanos) {
    Task task = event.object();
    if (isExit(event)) {
      exited(task, nowNanos);
      return;
    }
    History history = histories.get(Slot.of(task));
    boolean runs = task.getStatus().getState() == TaskState.RUNNING && SwarmState.isDesired(task);
    if (history != null && runs && !history.startedTaskId.equals(task.getId())) {
      history.startedTaskId = task.getId();
      history.startedNanos = nowNanos;
    }
  }

  private void exited(Task task, long nowNanos) {
    History history = histories.computeIfAbsent(Slot.of(task), _ -> new History());
    history.exits++;
    history.failed = task.getStatus().getState() == TaskState.FAILED;

    history.exitedNanos = nowNanos;
    if (task.getStatus().getState() != TaskState.REJECTED) {
      long ranNanos =
          history.startedTaskId.equals(task.getId()) ? nowNanos - history.startedNanos : 0;
      history.requiredNanos = Math.max(history.requiredNanos, 2 * ranNanos + RECOVERY_NANOS);
    }
  }

  /** Forgets the exits that have made no loop, so that those of several steps do not add up. */
  void forgetOccasionalExits() {
    histories.values().removeIf(history -> history.exits < LOOP_EXITS);
  }

  /** Ends the loops whose present task has run long enough. */
  void forgetRecovered(long nowNanos) {
    for (Task task : loopingTasks()) {
      History history = histories.get(Slot.of(task));
      boolean runs =
          history != null && history.startedTaskId.equals(task.getId()) && probe.isRunning(task);
      if (runs && nowNanos - history.startedNanos >= history.requiredNanos) {
        histories.remove(Slot.of(task));
      }
    }
  }

  /** Returns whether a failing container has a live node, and has not failed again since a time. */
  boolean mayRecoverAfter(long nanos) {
    for (Task task : loopingTasks()) {
      History history = histories.get(Slot.of(task));
      if (history.failed && history.exitedNanos <= nanos && probe.isUp(task.getNodeId())) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether a task's slot is in a loop. */
  boolean contains(Task task) {
    History history = histories.get(Slot.of(task));
    if (history == null || history.exits < LOOP_EXITS) {
      return false;
    }
    if (task.getSlot() == 0 || !contents.restricts(task.getSpec())) {
      return true;
    }
    // The scheduler avoids a node after five failures there, and may then find one that works.
    long rejecting =
        probe.store().all(ObjectKind.NODE).stream()
            .filter(node -> contents.rejection(task.getSpec(), node.getId()).isPresent())
            .limit(MAX_AVOIDED_NODES)
            .count();
    return history.exits >= LOOP_EXITS * (rejecting + 1);
  }

  Status status() {
    var restarting = new HashSet<String>();
    var unsteady = new HashSet<String>();

    var ignored = new HashSet<Slot>();
    for (Task task : loopingTasks()) {
      String serviceId = task.getServiceId();
      if (restarting.add(serviceId) && !hasLastingTask(serviceId)) {
        unsteady.add(serviceId);
      }
      if (!unsteady.contains(serviceId) && histories.get(Slot.of(task)).requiredNanos > 0) {
        ignored.add(Slot.of(task));
      }
    }
    return new Status(restarting, unsteady, task -> ignored.contains(Slot.of(task)));
  }

  private boolean hasLastingTask(String serviceId) {
    return probe.store().tasksOfService(serviceId).stream()
        .anyMatch(task -> probe.isRunning(task) && !contains(task));
  }

  private List<Task> loopingTasks() {
    if (histories.isEmpty()) {
      return List.of();
    }
    return probe.store().all(ObjectKind.TASK).stream()
        .filter(task -> SwarmState.isDesired(task) && contains(task))
        .toList();
  }
}
