package dev.swarmsim.simulator.kubernetes;

/**
 * One line of a comparison.
 *
 * @param timeNanos virtual time of the first occurrence
 * @param count how often it occurred before a row of another side followed
 */
public record ComparisonRow(long timeNanos, Side side, String text, int count) {
  /** What a row is about. */
  public enum Side {
    /** A fault or a user's change, which applies to both orchestrators. */
    BOTH,
    SWARM,
    KUBERNETES
  }
}
