package dev.swarmsim.simulator.machine.disk;

import java.util.random.RandomGenerator;

/**
 * Sync latency: a minimum plus an exponentially distributed part.
 *
 * @param minNanos the minimum in virtual nanoseconds, 0 or more
 * @param meanNanos mean of the additional part in virtual nanoseconds, 0 or more
 */
public record Latency(long minNanos, long meanNanos) {
  /** A solid-state disk: 0.2 ms plus a mean of 1 ms. */
  public static final Latency DEFAULT = new Latency(200_000, 1_000_000);

  public Latency {
    if (minNanos < 0 || meanNanos < 0) {
      throw new IllegalArgumentException(
          "latencies must be 0 ns or more, not " + minNanos + " and " + meanNanos);
    }
  }

  /** Draws a latency in nanoseconds. */
  public long draw(RandomGenerator random) {
    // StrictMath, because Math.log may differ in its last bit between machines.
    return minNanos + (long) (-meanNanos * StrictMath.log(1 - random.nextDouble()));
  }
}
