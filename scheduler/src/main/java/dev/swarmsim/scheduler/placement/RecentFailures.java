package dev.swarmsim.scheduler.placement;

import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;

/**
 * Recent task failures by node, service and spec version. A node with {@link #THRESHOLD} failures
 * within {@link #WINDOW_NANOS} ranks last for that service; a service update resets all counts. As
 * in SwarmKit, the history is lost on a leader change.
 */
public final class RecentFailures {
  /** Number of failures at which a node is avoided. */
  public static final int THRESHOLD = 5;

  /** How long a failure counts, in virtual nanoseconds: five minutes. */
  public static final long WINDOW_NANOS = TimeUnit.MINUTES.toNanos(5);

  private final Map<Key, Map<String, Deque<Long>>> failures = new LinkedHashMap<>();

  /** Time when expired failures were last removed. */
  private long lastSweepNanos;

  /**
   * Reconstructs a service's failures from its stored tasks. This may find fewer than the leader
   * recorded, because each slot keeps only a short history.
   */
  static RecentFailures ofHistory(StoreView view, String serviceId, long nowNanos) {
    RecentFailures known = new RecentFailures();
    if (isGlobal(view, serviceId)) {
      return known;
    }
    view.tasksOfService(serviceId).stream()
        .filter(RecentFailures::isFailure)
        .filter(task -> nowNanos - task.getStatus().getTimestamp() <= WINDOW_NANOS)
        .sorted(Comparator.comparingLong(task -> task.getStatus().getTimestamp()))
        .forEach(task -> known.record(task, task.getStatus().getTimestamp()));
    return known;
  }

  /**
   * Returns whether the service's tasks are preassigned, so that failures do not affect placement.
   */
  static boolean isGlobal(StoreView view, String serviceId) {
    return view.get(ObjectKind.SERVICE, serviceId)
        .map(Service::getSpec)
        .filter(spec -> spec.hasGlobal() || spec.hasGlobalJob())
        .isPresent();
  }

  /** Returns whether the task ended in a state that counts against its node. */
  static boolean isFailure(Task task) {
    TaskState state = task.getStatus().getState();
    return state == TaskState.FAILED || state == TaskState.REJECTED;
  }

  /** Records that the task failed or was rejected on its node. */
  public void record(Task task, long nowNanos) {
    if (nowNanos - lastSweepNanos > WINDOW_NANOS) {
      sweep(nowNanos);
    }
    failures
        .computeIfAbsent(Key.of(task), _ -> new LinkedHashMap<>())
        .computeIfAbsent(task.getNodeId(), _ -> new ArrayDeque<>())
        .addLast(nowNanos);
  }

  /** Removes expired failures of all services, including updated and deleted ones. */
  private void sweep(long nowNanos) {
    lastSweepNanos = nowNanos;
    failures.values().forEach(nodes -> nodes.values().forEach(times -> forget(times, nowNanos)));
    failures.values().forEach(nodes -> nodes.values().removeIf(Deque::isEmpty));
    failures.values().removeIf(Map::isEmpty);
  }

  /** Returns whether any failure is recorded for the task's service and spec version. */
  boolean knowsAny(Task task) {
    return !failures.isEmpty() && failures.containsKey(Key.of(task));
  }

  /** Returns each node's failures within the window for the task's service and spec version. */
  ToIntFunction<String> counts(Task task, long nowNanos) {
    Map<String, Deque<Long>> ofTask =
        failures.isEmpty() ? Map.of() : failures.getOrDefault(Key.of(task), Map.of());
    if (ofTask.isEmpty()) {
      return _ -> 0;
    }
    return nodeId -> {
      Deque<Long> times = ofTask.get(nodeId);
      if (times == null) {
        return 0;
      }
      forget(times, nowNanos);
      return times.size();
    };
  }

  private static void forget(Deque<Long> times, long nowNanos) {
    while (!times.isEmpty() && nowNanos - times.peekFirst() > WINDOW_NANOS) {
      times.removeFirst();
    }
  }

  private record Key(String serviceId, long specVersion) {
    static Key of(Task task) {
      return new Key(task.getServiceId(), task.getSpecVersion());
    }
  }
}
