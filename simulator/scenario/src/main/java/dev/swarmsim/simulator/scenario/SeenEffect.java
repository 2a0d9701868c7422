package dev.swarmsim.simulator.scenario;

import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.scenario.expression.Condition;

/**
 * An entry of {@code expect: seen:}: a condition that became true in a real cluster. In a run, it
 * must turn from false to true at about the same time.
 *
 * @param withinNanos how much earlier or later that may be
 * @param line its line in the file, from 1
 */
public record SeenEffect(long timeNanos, long withinNanos, Condition that, int line) {
  /** Covers the range of a node's timeout, and that of one election. */
  public static final long USUAL_WITHIN_NANOS = 30_000_000_000L;

  public long lastNanos() {
    return timeNanos + withinNanos;
  }

  /** Returns the name of its check. */
  public String title() {
    return "seen at " + Durations.withDays(timeNanos) + ": " + that.text();
  }
}
