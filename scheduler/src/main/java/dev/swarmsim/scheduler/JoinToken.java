package dev.swarmsim.scheduler;

import java.math.BigInteger;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Token that a node presents to join a swarm: {@code SWMTKN-1-<digest>-<secret>}. The digest
 * identifies the swarm and the secret authorizes the join (SwarmKit, {@code ca/config.go}).
 *
 * @param digest 50 base-36 digits: in Docker the SHA-256 of the root certificate, here drawn once
 *     for each swarm
 * @param secret 25 base-36 digits, regenerated when the token is rotated
 */
public record JoinToken(String digest, String secret) {
  private static final int DIGEST_BYTES = 32;
  private static final int DIGEST_DIGITS = 50;
  private static final int SECRET_BYTES = 16;
  private static final int SECRET_DIGITS = 25;
  private static final int BASE = 36;
  private static final String PREFIX = "SWMTKN-1-";
  private static final int SEPARATOR_AT = PREFIX.length() + DIGEST_DIGITS;

  /** Generates a token for the swarm with the given digest. */
  public static JoinToken draw(String digest, RandomGenerator random) {
    return new JoinToken(digest, Ids.digits(random, SECRET_BYTES, SECRET_DIGITS));
  }

  /** Generates the digest of a new swarm. */
  public static String drawDigest(RandomGenerator random) {
    return Ids.digits(random, DIGEST_BYTES, DIGEST_DIGITS);
  }

  /** Parses a token; empty if it is malformed ("invalid join token"). */
  public static Optional<JoinToken> parse(String text) {
    if (text.length() != SEPARATOR_AT + 1 + SECRET_DIGITS
        || !text.startsWith(PREFIX)
        || text.charAt(SEPARATOR_AT) != '-') {
      return Optional.empty();
    }
    String digest = text.substring(PREFIX.length(), SEPARATOR_AT);
    String secret = text.substring(SEPARATOR_AT + 1);
    return isBase36(digest) && isBase36(secret)
        ? Optional.of(new JoinToken(digest, secret))
        : Optional.empty();
  }

  private static boolean isBase36(String text) {
    for (int i = 0; i < text.length(); i++) {
      char digit = text.charAt(i);
      if ((digit < '0' || digit > '9') && (digit < 'a' || digit > 'z')) {
        return false;
      }
    }
    return true;
  }

  /** Returns the digest as 64 hexadecimal digits, the form used in error messages. */
  public String digestHex() {
    String hex = new BigInteger(digest, BASE).toString(16);
    return "0".repeat(Math.max(0, 2 * DIGEST_BYTES - hex.length())) + hex;
  }

  /** Returns the token as users see it. */
  @Override
  public String toString() {
    return PREFIX + digest + "-" + secret;
  }
}
