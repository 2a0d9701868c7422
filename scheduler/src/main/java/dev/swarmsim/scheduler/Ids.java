package dev.swarmsim.scheduler;

import java.util.random.RandomGenerator;

/**
 * Generates object ids in Docker's format (SwarmKit, {@code identity}). The same random stream
 * yields the same ids.
 */
public final class Ids {
  /** Length of an id in characters. */
  public static final int LENGTH = 25;

  private static final int BASE = 36;
  private static final int BYTES = 17;
  private static final int ALL_DIGITS = 27;
  private static final int GROUP_DIGITS = 10;

  /** 36 to the power of {@link #GROUP_DIGITS}. */
  private static final long GROUP = 3_656_158_440_062_976L;

  private Ids() {}

  /** Returns a new id: 25 lower-case base-36 characters, about 129 random bits. */
  public static String next(RandomGenerator random) {
    byte[] bytes = new byte[BYTES];
    random.nextBytes(bytes);
    // Setting the top bit gives all numbers the same length. It biases the first digit, so that
    // digit is dropped.
    bytes[0] |= (byte) 0x80;
    return new String(base36(bytes, ALL_DIGITS), 1, LENGTH);
  }

  /**
   * Returns the last digits of an unsigned big-endian number; several times faster than BigInteger.
   */
  private static char[] base36(byte[] number, int count) {
    char[] digits = new char[count];
    for (int at = count; at > 0; ) {
      long rest = 0;
      for (int i = 0; i < number.length; i++) {
        rest = rest << Byte.SIZE | Byte.toUnsignedLong(number[i]);
        number[i] = (byte) (rest / GROUP);
        rest %= GROUP;
      }
      for (int i = 0; i < GROUP_DIGITS && at > 0; i++) {
        digits[--at] = Character.forDigit((int) (rest % BASE), BASE);
        rest /= BASE;
      }
    }
    return digits;
  }

  /** Returns {@code byteCount} random bytes in base 36, left-padded with zeros. */
  static String digits(RandomGenerator random, int byteCount, int digitCount) {
    byte[] bytes = new byte[byteCount];
    random.nextBytes(bytes);
    return new String(base36(bytes, digitCount));
  }
}
