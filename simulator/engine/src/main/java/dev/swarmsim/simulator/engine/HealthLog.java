package dev.swarmsim.simulator.engine;

import java.util.ArrayList;
import java.util.List;

/**
 * The latest health check results of a container.
 *
 * @param failingStreak the number of consecutive failures that count
 * @param entries the last five probes, oldest first
 */
public record HealthLog(long failingStreak, List<Entry> entries) {
  /** The log before the first probe. */
  public static final HealthLog EMPTY = new HealthLog(0, List.of());

  private static final int KEPT = 5;

  public HealthLog {
    entries = List.copyOf(entries);
  }

  /**
   * One probe.
   *
   * @param beganNanos the virtual time at which it started
   * @param endedNanos the virtual time at which it exited or timed out
   */
  public record Entry(long beganNanos, long endedNanos, Result result) {}

  /**
   * The result of a probe.
   *
   * @param exitCode 0 if healthy; -1 after a timeout
   */
  public record Result(int exitCode, String output) {
    /** Returns whether the probe succeeded. */
    public boolean isWell() {
      return exitCode == 0;
    }
  }

  /** Returns a copy with one more probe. */
  public HealthLog with(Entry entry, long streak) {
    var all = new ArrayList<>(entries);
    all.add(entry);
    return new HealthLog(streak, all.subList(Math.max(0, all.size() - KEPT), all.size()));
  }
}
