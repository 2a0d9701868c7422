package dev.swarmsim.simulator.scenario;

import dev.swarmsim.simulator.base.text.Durations;
import java.util.Optional;

/**
 * An entry of {@code expect: seen:}: an event of a real workload. A run must have the same event at
 * about the same time.
 *
 * @param reason as the orchestrator calls it, such as {@code BackOff}
 * @param warning whether the event is a warning. A run that lacks a warning is undecided, and a run
 *     that lacks any other event fails
 * @param replicas how many replicas had the event; empty for at least one
 * @param untilNanos when a warning was repeated for the last time; empty if that is not known
 * @param line its line in the file, from 1
 */
public record SeenEvent(
    long timeNanos,
    long withinNanos,
    String workload,
    String reason,
    boolean warning,
    Optional<Integer> replicas,
    Optional<Long> untilNanos,
    int line) {
  public long lastNanos() {
    return untilNanos.orElse(timeNanos) + withinNanos;
  }

  /** Returns a text such as "shop/api: BackOff (2 replicas)". */
  public String text() {
    return workload
        + ": "
        + reason
        + replicas.filter(count -> count > 1).map(count -> " (" + count + " replicas)").orElse("");
  }

  /** Returns the name of its check. */
  public String title() {
    return "seen at " + Durations.withDays(timeNanos) + ": " + text();
  }
}
