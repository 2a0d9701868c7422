package dev.swarmsim.simulator.scenario;

import dev.swarmsim.simulator.base.text.Durations;
import java.util.random.RandomGenerator;

/**
 * A fixed or random duration.
 *
 * <p>Later releases add cases, so a switch needs a default.
 */
public sealed interface Distribution {

  /**
   * Draws a duration.
   *
   * @return virtual nanoseconds, 0 or more
   */
  long draw(RandomGenerator random);

  /** Returns the shortest duration that can be drawn, in virtual nanoseconds. */
  long minNanos();

  /** A constant: {@code 5ms}. */
  record Fixed(long nanos) implements Distribution {
    public Fixed {
      require(nanos >= 0, "a duration must be 0 or more, not " + nanos);
    }

    @Override
    public long draw(RandomGenerator random) {
      return nanos;
    }

    @Override
    public long minNanos() {
      return nanos;
    }

    @Override
    public String toString() {
      return Durations.format(nanos);
    }
  }

  /** A uniform distribution, both ends included: {@code 1ms..5ms}. */
  record Uniform(long minNanos, long maxNanos) implements Distribution {
    public Uniform {
      require(minNanos >= 0, "a duration must be 0 or more, not " + minNanos);
      require(minNanos <= maxNanos, "a range must start with the shorter duration");
    }

    @Override
    public long draw(RandomGenerator random) {
      return random.nextLong(minNanos, maxNanos + 1);
    }

    @Override
    public String toString() {
      return Durations.format(minNanos) + ".." + Durations.format(maxNanos);
    }
  }

  /**
   * A minimum plus an exponential duration with the given mean: {@code {min: 1ms, exp: 5ms}}. Draws
   * are capped at 50 times the mean.
   */
  record Exponential(long minNanos, long meanNanos) implements Distribution {
    private static final double MAX_MEANS = 50;

    public Exponential {
      require(minNanos >= 0 && meanNanos >= 0, "a duration must be 0 or more");
    }

    @Override
    public long draw(RandomGenerator random) {
      double uniform = random.nextDouble();
      // StrictMath defines the result. It is needed only if that is almost halfway between two
      // nanoseconds.
      double estimate = -Logarithm.estimate(1 - uniform) * meanNanos;
      long rounded = (long) (estimate + 0.5);
      boolean certain = Math.abs(estimate - rounded) < 0.5 - meanNanos * Logarithm.ERROR;
      return minNanos + (certain ? rounded : Math.round(scaled(StrictMath.log1p(-uniform))));
    }

    private double scaled(double logarithm) {
      return Math.min(MAX_MEANS, -logarithm) * meanNanos;
    }

    @Override
    public String toString() {
      return "{min: %s, exp: %s}"
          .formatted(Durations.format(minNanos), Durations.format(meanNanos));
    }
  }

  private static void require(boolean holds, String message) {
    if (!holds) {
      throw new IllegalArgumentException(message);
    }
  }
}
