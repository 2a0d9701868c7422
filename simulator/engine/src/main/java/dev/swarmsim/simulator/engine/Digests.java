package dev.swarmsim.simulator.engine;

import java.util.HexFormat;

/**
 * Derives deterministic digests from strings. They have the format of SHA-256 but are not
 * cryptographic.
 */
public final class Digests {
  private static final long OFFSET = 0xcbf29ce484222325L;
  private static final long PRIME = 0x100000001b3L;
  private static final int PARTS = 4;

  private Digests() {}

  /** Returns {@code sha256:} and 64 hexadecimal digits. */
  static String of(String text) {
    long mixed = OFFSET;
    var digest = new StringBuilder("sha256:");
    for (int part = 0; part < PARTS; part++) {
      mixed = mixed(mixed, text);
      digest.append(HexFormat.of().toHexDigits(mixed));
    }
    return digest.toString();
  }

  /** Returns the FNV-1a hash of a string. */
  static long mixed(String text) {
    return mixed(OFFSET, text);
  }

  private static long mixed(long from, String text) {
    long mixed = from;
    for (int i = 0; i < text.length(); i++) {
      mixed = (mixed ^ text.charAt(i)) * PRIME;
    }
    return mixed;
  }
}
