package dev.swarmsim.browser.libraries;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PortableMathTest {
  @ParameterizedTest
  @ValueSource(
      doubles = {
        0,
        1,
        2,
        709.782712893384,
        745.1332191019411,
        Double.MIN_VALUE,
        Double.MAX_VALUE,
        Double.POSITIVE_INFINITY,
        Double.NaN
      })
  void specialValuesHaveTheResultsOfStrictMath(double x) {
    assertSameBits(Math.nextDown(x));
    assertSameBits(x);
    assertSameBits(Math.nextUp(x));
  }

  @ParameterizedTest
  @ValueSource(longs = 1)
  void randomValuesHaveTheResultsOfStrictMath(long seed) {
    var random = new SplittableRandom(seed);
    for (int i = 0; i < 300_000; i++) {
      assertSameBits(random.nextDouble());
      assertSameBits(random.nextDouble(750));
      assertSameBits(Math.scalb(random.nextDouble(), random.nextInt(-60, 60)));
      assertSameBits(Double.longBitsToDouble(random.nextLong()));
    }
  }

  @ParameterizedTest
  @ValueSource(longs = 1)
  void valuesNearThresholdsHaveTheResultsOfStrictMath(long seed) {
    var random = new SplittableRandom(seed);
    for (double threshold :
        new double[] {
          1,
          0x1.6a09dp0,
          0x1.6147ap0,
          0x1.6b852p0,
          0x1.2bec4p0,
          0x1.a827ap0,
          0x1.62e43p0,
          0x1.0a2b2p0
        }) {
      for (int i = 0; i < 50_000; i++) {
        double x =
            Math.scalb(threshold + random.nextDouble(-0x1p-18, 0x1p-18), random.nextInt(-2, 3));
        assertSameBits(x);
        assertSameBits(x - 1);
      }
    }
  }

  private static void assertSameBits(double magnitude) {
    for (double x : new double[] {magnitude, -magnitude}) {
      assertEquals(StrictMath.log(x), PortableMath.log(x), () -> "log " + Double.toHexString(x));
      assertEquals(
          StrictMath.log1p(x), PortableMath.log1p(x), () -> "log1p " + Double.toHexString(x));
      assertEquals(StrictMath.exp(x), PortableMath.exp(x), () -> "exp " + Double.toHexString(x));
    }
  }
}
