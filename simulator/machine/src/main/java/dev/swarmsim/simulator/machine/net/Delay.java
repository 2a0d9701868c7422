package dev.swarmsim.simulator.machine.net;

import java.util.random.RandomGenerator;

/**
 * One-way network delay: a minimum plus an exponentially distributed part.
 *
 * @param minNanos the minimum
 * @param meanExtraNanos mean of the additional part; 0 for none
 */
public record Delay(long minNanos, long meanExtraNanos) implements LinkDelay {
  /** An idle local network: 0.2 ms plus a mean of 0.3 ms. */
  public static final Delay DEFAULT = new Delay(200_000, 300_000);

  public Delay {
    if (minNanos < 0 || meanExtraNanos < 0) {
      throw new IllegalArgumentException(
          "a delay must not be negative: minimum %d ns, mean extra %d ns"
              .formatted(minNanos, meanExtraNanos));
    }
  }

  /** Draws a delay. Always consumes exactly one random number. */
  @Override
  public long draw(RandomGenerator random) {
    // StrictMath, because Math.log may differ in its last digit from one machine to another.
    double extra = -meanExtraNanos * StrictMath.log(1.0 - random.nextDouble());
    return minNanos + (long) extra;
  }
}
