package dev.swarmsim.simulator.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.base.time.RandomStreams;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DistributionTest {
  private final RandomGenerator random = new RandomStreams(7).stream("distribution");

  @Test
  void fixedDurationNeedsNoRandomness() {
    assertEquals(5, new Distribution.Fixed(5).draw(random));
  }

  @Test
  void rangeIncludesBothEnds() {
    var range = new Distribution.Uniform(3, 5);
    long[] seen = new long[6];

    for (int i = 0; i < 300; i++) {
      seen[(int) range.draw(random)]++;
    }

    assertEquals(300, seen[3] + seen[4] + seen[5]);
    assertTrue(seen[3] > 50 && seen[4] > 50 && seen[5] > 50);
  }

  @Test
  void exponentialDurationHasItsMinimumAndMean() {
    var distribution = new Distribution.Exponential(1_000_000, 5_000_000);
    long sum = 0;

    for (int i = 0; i < 20_000; i++) {
      long drawn = distribution.draw(random);
      assertTrue(drawn >= 1_000_000);
      sum += drawn;
    }

    assertEquals(6_000_000.0, sum / 20_000.0, 150_000.0);
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1, 200_000, 5_000_000, 1_000_000_000, 30_000_000_000L, 1L << 55})
  void exponentialDrawEqualsThatOfStrictMath(long meanNanos) {
    var distribution = new Distribution.Exponential(0, meanNanos);
    var drawn = new SplittableRandom(meanNanos);
    var same = new SplittableRandom(meanNanos);

    for (int i = 0; i < 300_000; i++) {
      double means = Math.min(50, -StrictMath.log1p(-same.nextDouble()));

      assertEquals(Math.round(means * meanNanos), distribution.draw(drawn));
    }
  }

  @Test
  void durationsAreNeverNegativeAndRangesNeverBackwards() {
    assertThrows(IllegalArgumentException.class, () -> new Distribution.Fixed(-1));
    assertThrows(IllegalArgumentException.class, () -> new Distribution.Uniform(5, 4));
    assertThrows(IllegalArgumentException.class, () -> new Distribution.Exponential(-1, 4));
  }

  @Test
  void distributionPrintsInFileSyntax() {
    assertEquals("5ms", new Distribution.Fixed(5_000_000).toString());
    assertEquals("1ms..5ms", new Distribution.Uniform(1_000_000, 5_000_000).toString());
    assertEquals(
        "{min: 200us, exp: 1.5s}", new Distribution.Exponential(200_000, 1_500_000_000).toString());
  }
}
