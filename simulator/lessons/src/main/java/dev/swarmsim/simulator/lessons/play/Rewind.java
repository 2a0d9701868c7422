package dev.swarmsim.simulator.lessons.play;

/**
 * A point in a play's past. A world cannot be copied, so going back means running it again.
 *
 * @param inputs how many of the inputs so far are repeated
 * @param atNanos the virtual time up to which the new world runs
 */
public record Rewind(long inputs, long atNanos) {
  /** Where a learner can go back to. */
  public enum To {
    /** Just before the first wrong action. */
    UNDO,
    /** The start of this step. */
    RETRY,
    /** The start of the previous step. */
    BACK
  }
}
