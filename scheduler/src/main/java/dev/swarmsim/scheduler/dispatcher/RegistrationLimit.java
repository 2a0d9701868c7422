package dev.swarmsim.scheduler.dispatcher;

import java.util.ArrayDeque;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Rate limit for session requests: at most three per node within 8 s. */
final class RegistrationLimit {
  private static final int COUNT = 3;
  private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(8);

  private final TreeMap<String, ArrayDeque<Long>> admitted = new TreeMap<>();

  /** Returns whether the node may register now, and counts the registration if so. */
  boolean admits(String nodeId, long nowNanos) {
    var times = admitted.computeIfAbsent(nodeId, _ -> new ArrayDeque<>());
    while (!times.isEmpty() && times.peekFirst() + PERIOD_NANOS <= nowNanos) {
      times.removeFirst();
    }
    if (times.size() >= COUNT) {
      return false;
    }
    times.addLast(nowNanos);
    return true;
  }

  void forget(String nodeId) {
    admitted.remove(nodeId);
  }
}
