package dev.swarmsim.scheduler.agent;

import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * Exponential back-off with jitter. The delay is uniform between zero and a limit that grows with
 * each failure: 0.1, 0.3, 0.7, 1.5, 3.1, 6.3, 8, 8 … s.
 */
final class BackOff {
  private static final long FIRST_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(8);

  private final RandomGenerator random;
  private long limitNanos;

  BackOff(RandomGenerator random) {
    this.random = random;
  }

  /** Records a failure and returns the delay before the retry, in nanoseconds. */
  long failed() {
    limitNanos = Math.min(MAX_NANOS, FIRST_NANOS + 2 * limitNanos);
    return random.nextLong(limitNanos);
  }

  /** Resets the back-off after a success. */
  void succeeded() {
    limitNanos = 0;
  }

  /** Returns the upper bound of the last delay. */
  long limitNanos() {
    return limitNanos;
  }
}
