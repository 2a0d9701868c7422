package dev.swarmsim.simulator.lessons.experiment;

import dev.swarmsim.simulator.scenario.Distribution;

/** The range from which election timeouts are drawn, with both ends included. */
public record TimeoutRange(int minMillis, int maxMillis) {
  private static final long MILLISECOND = 1_000_000;
  private static final String RULE =
      "an election timeout must be whole milliseconds from 10ms to 5s, or a range of them, as in"
          + " 150ms..300ms";

  /**
   * Converts a fixed duration or a uniform range.
   *
   * @throws IllegalArgumentException if the experiment cannot use it
   */
  public static TimeoutRange of(Distribution timeouts) {
    return switch (timeouts) {
      case Distribution.Fixed(long nanos) -> new TimeoutRange(millis(nanos), millis(nanos));
      case Distribution.Uniform(long min, long max) -> new TimeoutRange(millis(min), millis(max));
      case Distribution.Exponential unbounded -> throw new IllegalArgumentException(RULE);
    };
  }

  private static int millis(long nanos) {
    if (nanos % MILLISECOND != 0 || nanos < 10 * MILLISECOND || nanos > 5000 * MILLISECOND) {
      throw new IllegalArgumentException(RULE);
    }
    return (int) (nanos / MILLISECOND);
  }

  @Override
  public String toString() {
    return minMillis + "-" + maxMillis + " ms";
  }
}
