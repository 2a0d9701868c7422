package dev.swarmsim.browser.jdk;

import dev.swarmsim.browser.compile.Addition;
import dev.swarmsim.browser.compile.Patch;
import java.math.BigInteger;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Random;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.teavm.classlib.impl.text.DoubleAnalyzer;

/** Numbers, times and random draws. */
final class NumberPatches {
  private NumberPatches() {}

  /** A method of Java 8. */
  @Addition("java.lang.Long")
  static class UnsignedParsing {
    public static long parseUnsignedLong(String text, int radix) {
      var number = new BigInteger(text, radix);
      if (text.contains("-") || number.bitLength() > Long.SIZE) {
        throw new NumberFormatException("not an unsigned long: " + text);
      }
      return number.longValue();
    }
  }

  /** Methods of Java 9 and 18. */
  @Addition("java.time.Duration")
  static class DurationAdditions {
    long seconds;
    int nanos;

    public long toSeconds() {
      return seconds;
    }

    public boolean isPositive() {
      return seconds > 0 || (seconds == 0 && nanos > 0);
    }
  }

  /** The JDK takes a remainder, and rejects draws in the last, incomplete range. TeaVM masks. */
  @Patch("java.util.random.RandomGenerator")
  interface BoundedDraws extends RandomGenerator {
    @Override
    default int nextInt(int bound) {
      if (bound <= 0) {
        throw new IllegalArgumentException("bound must be positive");
      }
      if ((bound & (bound - 1)) == 0) {
        // The older class Random takes the high bits.
        return this instanceof Random
            ? (int) (((nextInt() >>> 1) * (long) bound) >> 31)
            : nextInt() & (bound - 1);
      }
      int draw;
      do {
        draw = nextInt() >>> 1;
      } while (draw - draw % bound > Integer.MAX_VALUE - (bound - 1));
      return draw % bound;
    }

    @Override
    default long nextLong(long bound) {
      if (bound <= 0) {
        throw new IllegalArgumentException("bound must be positive");
      }
      if ((bound & (bound - 1)) == 0) {
        return nextLong() & (bound - 1);
      }
      long draw;
      do {
        draw = nextLong() >>> 1;
      } while (draw - draw % bound > Long.MAX_VALUE - (bound - 1));
      return draw % bound;
    }

    @Override
    default void nextBytes(byte[] bytes) {
      int size = this instanceof Random ? Integer.BYTES : Long.BYTES;
      long draw = 0;
      for (int i = 0; i < bytes.length; i++) {
        draw = i % size > 0 ? draw >>> 8 : size == Long.BYTES ? nextLong() : nextInt();
        bytes[i] = (byte) draw;
      }
    }
  }

  /**
   * TeaVM rounds all ties away from zero, truncates the quotient of a remainder, and scales very
   * small and large numbers wrongly.
   */
  @Patch("java.lang.Math")
  static class MathCorrections {
    public static double scalb(double value, int exponent) {
      int step = Math.clamp(exponent, -1022, 1023);
      double rest =
          step == exponent ? value : scalb(value, Math.clamp(exponent - step, -2000, 2000));
      return rest * Double.longBitsToDouble((step + 1023L) << 52);
    }

    public static long round(double value) {
      double floor = Math.floor(value);
      return (long) (value - floor >= 0.5 ? floor + 1 : floor);
    }

    public static double rint(double value) {
      double floor = Math.floor(value);
      boolean up = value - floor > 0.5 || (value - floor == 0.5 && floor % 2 != 0);
      return up ? Math.ceil(value) : floor;
    }

    public static double IEEEremainder(double dividend, double divisor) {
      double rest = dividend % (2 * divisor);
      double result = Double.isInfinite(divisor) ? rest : rest - divisor * rint(rest / divisor);
      return result == 0 ? 0 * dividend : result;
    }
  }

  /** TeaVM sometimes prints another last digit. JavaScript chooses the same digits as the JDK. */
  @Patch("org.teavm.classlib.impl.text.DoubleAnalyzer")
  static class ShortestDigits {
    public static void analyze(double value, DoubleAnalyzer.Result result) {
      String text = JvmArithmetic.toExponential(Math.abs(value)).replace(".", "");
      int digits = text.indexOf('e');
      result.sign = value < 0 || 1 / value < 0;
      result.mantissa =
          Long.parseLong(
              text.substring(0, digits) + "0".repeat(DoubleAnalyzer.DECIMAL_PRECISION - digits));
      result.exponent = Integer.parseInt(text.substring(digits + 1));
    }
  }

  /** TeaVM ignores text after an exponent, and digits beyond those of a {@code long}. */
  @Patch("java.lang.Double")
  static class DoubleParsing {
    public static double parseDouble(String text) {
      if (!JvmArithmetic.isDecimal(text.trim())) {
        throw new NumberFormatException("For input string: \"" + text + "\"");
      }
      return JvmArithmetic.parseFloat(text.trim());
    }
  }

  /** TeaVM accepts signs between the digits, and fails on some leading ones. */
  @Patch("java.math.BigInteger")
  static class SignParsing {
    static native void originalSetFromString(BigInteger number, String text, int radix);

    static void setFromString(BigInteger number, String text, int radix) {
      int sign = Math.max(text.lastIndexOf('-'), text.lastIndexOf('+'));
      if (sign > 0 || sign == text.length() - 1) {
        throw new NumberFormatException("misplaced sign: " + text);
      }
      originalSetFromString(number, text.replace("+", ""), radix);
    }
  }

  /** TeaVM overflows where the JDK saturates. */
  @Patch("java.util.concurrent.TimeUnit")
  static class SaturatedNanos {
    long nanoseconds;

    public long toNanos(long count) {
      long nanos = count * nanoseconds;
      return nanos / nanoseconds == count ? nanos : count < 0 ? Long.MIN_VALUE : Long.MAX_VALUE;
    }
  }

  /** TeaVM accepts no offset but Z. */
  @Patch("java.time.Instant")
  static class InstantWithOffset {
    static native Instant originalParse(CharSequence text);

    public static Instant parse(CharSequence text) {
      return Pattern.matches(".*:.*:.*[+-].*", text)
          ? OffsetDateTime.parse(text).toInstant()
          : originalParse(text);
    }
  }

  /** In TeaVM's root locale, the months are called M01 to M12. */
  @Patch("java.time.format.DateTimeFormatterBuilder")
  static class EnglishMonths {
    native DateTimeFormatter originalToFormatter(Locale locale);

    public DateTimeFormatter toFormatter(Locale locale) {
      return originalToFormatter(locale.equals(Locale.ROOT) ? Locale.US : locale);
    }
  }

  /** TeaVM divides a BigInt for each digit. A double holds 53 bits exactly, and prints faster. */
  @Patch("java.lang.AbstractStringBuilder")
  static class LongDigits {
    native LongDigits insert(int index, String text);

    native LongDigits originalInsert(int index, long value);

    protected LongDigits insert(int index, long value) {
      return value > -(1L << 53) && value < 1L << 53
          ? insert(index, JvmArithmetic.toPlain((double) value))
          : originalInsert(index, value);
    }
  }
}
