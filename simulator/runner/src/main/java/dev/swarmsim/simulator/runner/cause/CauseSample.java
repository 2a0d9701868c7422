package dev.swarmsim.simulator.runner.cause;

/**
 * One sample: the outcomes of runs that follow the failing run up to a time and are reseeded there.
 *
 * @param timeNanos the time of reseeding, in virtual nanoseconds
 * @param runs how many runs there were
 * @param failed how many of them failed in the same way
 * @param failedOtherwise how many of them failed in another way
 */
public record CauseSample(long timeNanos, int runs, int failed, int failedOtherwise) {
  /** Returns whether every run failed in the same way. */
  public boolean inevitable() {
    return failed == runs;
  }
}
