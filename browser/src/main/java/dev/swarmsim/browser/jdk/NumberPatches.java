package dev.swarmsim.browser.jdk;

import dev.swarmsim.browser.compile.Addition;
import dev.swarmsim.browser.compile.Patch;
import java.math.BigInteger;
import java.util.Random;
import java.util.random.RandomGenerator;

/** Numbers and random draws. */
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
}
