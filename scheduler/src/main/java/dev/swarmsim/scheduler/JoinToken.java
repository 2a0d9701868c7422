package dev.swarmsim.scheduler;

import java.math.BigInteger;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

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
  private static final Pattern FORM =
      Pattern.compile(
          "SWMTKN-1-([0-9a-z]{" + DIGEST_DIGITS + "})-([0-9a-z]{" + SECRET_DIGITS + "})");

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
    var matcher = FORM.matcher(text);
    return matcher.matches()
        ? Optional.of(new JoinToken(matcher.group(1), matcher.group(2)))
        : Optional.empty();
  }

  /** Returns the digest as 64 hexadecimal digits, the form used in error messages. */
  public String digestHex() {
    String hex = new BigInteger(digest, BASE).toString(16);
    return "0".repeat(Math.max(0, 2 * DIGEST_BYTES - hex.length())) + hex;
  }

  /** Returns the token as users see it. */
  @Override
  public String toString() {
    return "SWMTKN-1-" + digest + "-" + secret;
  }
}
