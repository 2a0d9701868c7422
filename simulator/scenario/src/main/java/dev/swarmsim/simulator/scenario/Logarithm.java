package dev.swarmsim.simulator.scenario;

/** A fast estimate of the natural logarithm. Every simulated message waits for one. */
final class Logarithm {
  /** Over ten times the error of an estimate, which is below (1 / 128)^6 / 6 plus rounding. */
  static final double ERROR = 1e-12;

  private static final int MANTISSA_BITS = 52;
  private static final int TABLE_BITS = 6;
  private static final double LOG_2 = 0.6931471805599453;

  // For the middle of each interval between 1 and 2.
  private static final double[] INVERSES = new double[1 << TABLE_BITS];
  private static final double[] LOGARITHMS = new double[INVERSES.length];

  static {
    for (int i = 0; i < INVERSES.length; i++) {
      double middle = 1 + (i + 0.5) / INVERSES.length;
      INVERSES[i] = 1 / middle;
      LOGARITHMS[i] = StrictMath.log(middle);
    }
  }

  private Logarithm() {}

  /**
   * Returns the logarithm of a value from 2^-53 to 1, from a table and the series of log(1 + x).
   */
  static double estimate(double value) {
    long bits = Double.doubleToRawLongBits(value);
    int exponent = Math.getExponent(value);
    int interval = (int) (bits >>> (MANTISSA_BITS - TABLE_BITS)) & (INVERSES.length - 1);
    double mantissa = Double.longBitsToDouble(bits - ((long) exponent << MANTISSA_BITS));
    double x = mantissa * INVERSES[interval] - 1;
    double square = x * x;
    double series = square * ((x * (1.0 / 3) - 0.5) + square * (x * 0.2 - 0.25));
    return (exponent * LOG_2 + LOGARITHMS[interval] + x) + series;
  }
}
