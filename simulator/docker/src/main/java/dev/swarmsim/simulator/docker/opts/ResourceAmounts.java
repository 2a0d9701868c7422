package dev.swarmsim.simulator.docker.opts;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.regex.Pattern;

/** Parses memory sizes, CPU counts and ratios. */
public final class ResourceAmounts {
  private static final Pattern FLOAT =
      Pattern.compile("[-+]?(\\d+(\\.\\d*)?|\\.\\d+)([eE][-+]?\\d{1,3})?");
  private static final Pattern FRACTION = Pattern.compile("[-+]?\\d+/[1-9]\\d*");
  private static final Pattern SUFFIX = Pattern.compile("b?|[kmgtp](i?b)?");

  private ResourceAmounts() {}

  /** Parses a decimal number with an optional exponent. */
  public static double decimal(String text) {
    if (!FLOAT.matcher(text).matches()) {
      throw new IllegalArgumentException(
          "strconv.ParseFloat: parsing \"" + text + "\": invalid syntax");
    }
    return Double.parseDouble(text);
  }

  /**
   * Parses a size such as {@code 64m} or {@code .5GiB}, in powers of 1024 (go-units, RAMInBytes).
   */
  public static long bytes(String text) {
    int end = text.length();
    while (end > 0 && "0123456789. ".indexOf(text.charAt(end - 1)) < 0) {
      end--;
    }
    if (end == 0 || text.startsWith("-")) {
      throw new IllegalArgumentException("invalid size: '" + text + "'");
    }
    double number = decimal(text.substring(0, text.charAt(end - 1) == ' ' ? end - 1 : end));
    String suffix = text.substring(end).toLowerCase(Locale.ROOT);
    if (!SUFFIX.matcher(suffix).matches()) {
      throw new IllegalArgumentException("invalid suffix: '" + suffix + "'");
    }
    int power = suffix.isEmpty() ? 0 : "bkmgtp".indexOf(suffix.charAt(0));
    return (long) Math.scalb(number, 10 * power);
  }

  /** Parses a CPU count such as {@code 0.5}, {@code 5e-1} or {@code 1/2} into billionths. */
  public static long nanoCpus(String text) {
    if (!FLOAT.matcher(text).matches() && !FRACTION.matcher(text).matches()) {
      throw new IllegalArgumentException("failed to parse " + text + " as a rational number");
    }
    try {
      String[] fraction = text.split("/", 2);
      var divisor = fraction.length == 2 ? new BigDecimal(fraction[1]) : BigDecimal.ONE;
      return new BigDecimal(fraction[0]).movePointRight(9).divide(divisor).longValueExact();
    } catch (ArithmeticException imprecise) {
      throw new IllegalArgumentException("value is too precise", imprecise);
    }
  }
}
