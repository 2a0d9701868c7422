package dev.swarmsim.server.classroom;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Locale;

/** Creates and compares join codes and tokens. They do not depend on the seed of any world. */
final class AccessCodes {
  /** Without characters that look alike on a projector. Eight of them carry 37 bits. */
  private static final String ALPHABET = "ACDEFGHJKMNPQRTUVWXY34679";

  private static final int GROUP_LENGTH = 4;
  private static final int TOKEN_BYTES = 16;
  private static final SecureRandom RANDOM = new SecureRandom();

  private AccessCodes() {}

  /** Returns a code for people to type, such as {@code K7QM-3XWD}. */
  static String joinCode() {
    var code = new StringBuilder();
    RANDOM
        .ints(2L * GROUP_LENGTH, 0, ALPHABET.length())
        .forEach(i -> code.append(ALPHABET.charAt(i)));
    return code.insert(GROUP_LENGTH, '-').toString();
  }

  /** Returns 128 random bits in hexadecimal. */
  static String token() {
    var bytes = new byte[TOKEN_BYTES];
    RANDOM.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  /** Compares in constant time. */
  static boolean same(String secret, String given) {
    return MessageDigest.isEqual(
        secret.getBytes(StandardCharsets.UTF_8), given.getBytes(StandardCharsets.UTF_8));
  }

  /** Compares join codes, ignoring case, spaces and punctuation. */
  static boolean sameCode(String code, String typed) {
    return same(normalized(code), normalized(typed));
  }

  private static String normalized(String code) {
    return code.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "");
  }
}
