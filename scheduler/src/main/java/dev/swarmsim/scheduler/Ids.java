package dev.swarmsim.scheduler;

import java.math.BigInteger;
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

  private Ids() {}

  /** Returns a new id: 25 lower-case base-36 characters, about 129 random bits. */
  public static String next(RandomGenerator random) {
    byte[] bytes = new byte[BYTES];
    random.nextBytes(bytes);
    // Setting the top bit gives all numbers the same length. It biases the first digit, so that
    // digit is dropped.
    String digits = new BigInteger(1, bytes).setBit(BYTES * Byte.SIZE - 1).toString(BASE);
    return digits.substring(1, 1 + LENGTH);
  }

  /** Returns {@code byteCount} random bytes in base 36, left-padded with zeros. */
  static String digits(RandomGenerator random, int byteCount, int digitCount) {
    byte[] bytes = new byte[byteCount];
    random.nextBytes(bytes);
    String digits = new BigInteger(1, bytes).toString(BASE);
    return "0".repeat(digitCount - digits.length()) + digits;
  }
}
