package dev.swarmsim.browser.libraries;

/**
 * Logarithms and the exponential function, bit for bit as {@link StrictMath} specifies them.
 *
 * <p>The specification is the algorithms of fdlibm 5.3. Their coefficients, their thresholds and
 * the order of their operations determine the last bit, so none of them may change.
 */
public final class PortableMath {
  // log(2) in two parts. The product of the first with any exponent is exact.
  private static final double LOG_2_HIGH = 0x1.62e42feep-1;
  private static final double LOG_2_LOW = 0x1.a39ef35793c76p-33;

  private static final double INVERSE_LOG_2 = 0x1.71547652b82fep0;
  private static final int MANTISSA_BITS = 52;

  /** Approximates log((1 + s) / (1 - s)) / s - 2 in powers of the square of s. */
  private static final double[] LOG_SERIES = {
    0x1.5555555555593p-1,
    0x1.999999997fa04p-2,
    0x1.2492494229359p-2,
    0x1.c71c51d8e78afp-3,
    0x1.7466496cb03dep-3,
    0x1.39a09d078c69fp-3,
    0x1.2f112df3e5244p-3
  };

  /** Approximates r (exp(r) + 1) / (exp(r) - 1) - 2 in powers of the square of r. */
  private static final double[] EXP_SERIES = {
    0x1.555555555553ep-3,
    -0x1.6c16c16bebd93p-9,
    0x1.1566aaf25de2cp-14,
    -0x1.bbd41c5d26bf1p-20,
    0x1.6376972bea4d0p-25
  };

  private PortableMath() {}

  /** Returns the natural logarithm, from the form x = 2^k (1 + f) with a small f. */
  public static double log(double x) {
    if (x <= 0 || !Double.isFinite(x)) {
      return Math.log(x);
    }
    boolean subnormal = x < 0x1p-1022;
    double normal = subnormal ? x * 0x1p54 : x;
    int exponent = exponent(normal);
    double mantissa = scale(normal, -exponent);
    boolean halved = mantissa >= 0x1.6a09cp0;
    int k = exponent + (halved ? 1 : 0) - (subnormal ? 54 : 0);
    double f = (halved ? mantissa / 2 : mantissa) - 1;
    double low = k * LOG_2_LOW;
    if (f >= -0x1p-20 && f < 0x1p-20) {
      return sum(k, f, f * f * (0.5 - (1.0 / 3) * f) - low);
    }
    double s = f / (2 + f);
    double square = s * s;
    double fourth = square * square;
    double rest =
        square * horner(LOG_SERIES, 0, 2, fourth) + fourth * horner(LOG_SERIES, 1, 2, fourth);
    if (mantissa >= 0x1.6147ap0 && mantissa < 0x1.6b852p0) {
      double halfSquare = 0.5 * f * f;
      return sum(k, f, halfSquare - (s * (halfSquare + rest) + low));
    }
    return sum(k, f, s * (f - rest) - low);
  }

  /** Returns log(1 + x), corrected for the rounding of the sum. */
  public static double log1p(double x) {
    if (x <= -1 || !Double.isFinite(x)) {
      return Math.log(1 + x);
    }
    if (Math.abs(x) < 0x1p-29) {
      return Math.abs(x) < 0x1p-54 ? x : x - x * x * 0.5;
    }
    if (x > -0x1.2bec4p-2 && x < 0x1.a827ap-2) {
      return reducedLog1p(0, x, 0);
    }
    double rounded = x < 0x1p53 ? 1 + x : x;
    int exponent = exponent(rounded);
    double error = exponent > 0 ? 1 - (rounded - x) : x - (rounded - 1);
    double mantissa = scale(rounded, -exponent);
    boolean halved = mantissa >= 0x1.6a09ep0;
    int k = exponent + (halved ? 1 : 0);
    double f = (halved ? mantissa / 2 : mantissa) - 1;
    double low = k * LOG_2_LOW + (k != 0 && x < 0x1p53 ? error / rounded : 0);
    if (f >= -0x1.8p-20 && f < 0x1p-20) {
      return sum(k, f, 0.5 * f * f * (1 - (2.0 / 3) * f) - low);
    }
    return reducedLog1p(k, f, low);
  }

  private static double reducedLog1p(int k, double f, double low) {
    double halfSquare = 0.5 * f * f;
    double s = f / (2 + f);
    double rest = s * s * horner(LOG_SERIES, 0, 1, s * s);
    return sum(k, f, halfSquare - (s * (halfSquare + rest) + low));
  }

  /** Adds the parts of a logarithm, beginning with the smallest. */
  private static double sum(int k, double f, double excess) {
    return k * LOG_2_HIGH - (excess - f);
  }

  /** Returns e to the power of x, from the form x = k log(2) + r with a small r. */
  public static double exp(double x) {
    if (Double.isNaN(x) || Math.abs(x) < 0x1p-28) {
      return 1 + x;
    }
    if (x > 0x1.62e42fefa39efp9 || x < -0x1.74910d52d3051p9) {
      return x > 0 ? Double.POSITIVE_INFINITY : 0;
    }
    int k = Math.abs(x) < 0x1.62e43p-2 ? 0 : (int) (INVERSE_LOG_2 * x + (x < 0 ? -0.5 : 0.5));
    double high = x - k * LOG_2_HIGH;
    double low = k * LOG_2_LOW;
    double r = high - low;
    double c = r - r * r * horner(EXP_SERIES, 0, 1, r * r);
    double power = 1 - ((low - r * c / (2 - c)) - high);
    return k >= -1021 ? scale(power, k) : scale(power, k + 1000) * 0x1p-1000;
  }

  /**
   * Evaluates the polynomial whose coefficients have the indexes first, first + step, and so on.
   */
  private static double horner(double[] series, int first, int step, double x) {
    return first < series.length ? series[first] + x * horner(series, first + step, step, x) : 0;
  }

  private static int exponent(double positive) {
    return (int) (Double.doubleToRawLongBits(positive) >> MANTISSA_BITS) - Double.MAX_EXPONENT;
  }

  /** Multiplies by a power of two. Neither the number nor the result may be subnormal. */
  private static double scale(double x, int exponent) {
    return Double.longBitsToDouble(
        Double.doubleToRawLongBits(x) + ((long) exponent << MANTISSA_BITS));
  }
}
