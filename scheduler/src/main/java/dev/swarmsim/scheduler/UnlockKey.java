package dev.swarmsim.scheduler;

import java.util.Base64;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Key that unlocks an autolocked manager: {@code SWMKEY-1-} and 32 bytes in base 64 without padding
 * (SwarmKit, {@code manager/encryption}).
 *
 * @param text the key as users see it
 */
public record UnlockKey(String text) {
  private static final String PREFIX = "SWMKEY-1-";
  private static final int BYTES = 32;

  /** Generates a new key. */
  public static UnlockKey draw(RandomGenerator random) {
    byte[] bytes = new byte[BYTES];
    random.nextBytes(bytes);
    return new UnlockKey(PREFIX + Base64.getEncoder().withoutPadding().encodeToString(bytes));
  }

  /** Parses a key of any length; empty if it is malformed ("invalid key string"). */
  public static Optional<UnlockKey> parse(String text) {
    if (!text.startsWith(PREFIX)) {
      return Optional.empty();
    }
    try {
      byte[] _ = Base64.getDecoder().decode(text.substring(PREFIX.length()));
      return Optional.of(new UnlockKey(text));
    } catch (IllegalArgumentException notBase64) {
      return Optional.empty();
    }
  }

  @Override
  public String toString() {
    return text;
  }
}
