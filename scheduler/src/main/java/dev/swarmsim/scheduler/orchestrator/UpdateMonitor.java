package dev.swarmsim.scheduler.orchestrator;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeSet;

/** Tracks the tasks that an update created and counts their failures. */
final class UpdateMonitor {
  private static final long NOT_YET = -1;

  private final Map<String, Long> startedNanos = new LinkedHashMap<>();
  private final TreeSet<String> failed = new TreeSet<>();

  void created(String taskId) {
    startedNanos.put(taskId, NOT_YET);
  }

  /** Returns whether the update has created this task and has not seen it run. */
  boolean awaits(String taskId) {
    return startedNanos.getOrDefault(taskId, 0L) == NOT_YET;
  }

  void started(String taskId, long nowNanos) {
    startedNanos.put(taskId, nowNanos);
  }

  /**
   * Counts an ended task; false if it is not from this update, is past its monitoring period, or
   * was already counted.
   */
  boolean countsAsFailure(String taskId, long nowNanos, long monitorNanos) {
    Long since = startedNanos.get(taskId);
    boolean monitored = since != null && (since == NOT_YET || nowNanos - since <= monitorNanos);
    return monitored && failed.add(taskId);
  }

  int failures() {
    return failed.size();
  }
}
