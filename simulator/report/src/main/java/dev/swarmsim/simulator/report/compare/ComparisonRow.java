package dev.swarmsim.simulator.report.compare;

/**
 * One line of a comparison.
 *
 * @param timeNanos virtual time
 * @param count how often it has occurred since the latest fault or change. Of more than two
 *     occurrences, the first and the last have a row
 */
public record ComparisonRow(long timeNanos, Side side, String text, int count) {
  /** Returns the text, and how often it has occurred if that is more than once. */
  public String counted() {
    return text + (count > 1 ? " (%s times so far)".formatted(count) : "");
  }

  /** What a row is about. */
  public enum Side {
    /** A fault or a user's change, which applies to both orchestrators. */
    BOTH,
    SWARM,
    KUBERNETES
  }
}
