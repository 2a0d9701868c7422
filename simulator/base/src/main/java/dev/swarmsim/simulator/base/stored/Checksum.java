package dev.swarmsim.simulator.base.stored;

import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;

/**
 * CRC-32C of a text's UTF-8 bytes, as 8 hexadecimal digits. Detects any change of a single byte.
 */
public final class Checksum {
  private static final int DIGITS = 8;

  /** Separates the fields of a JSON line from the digits of its checksum. */
  private static final String FIELD = ",\"crc\":\"";

  private static final String END = "\"}";

  private final CRC32C crc = new CRC32C();

  /** Result of verifying a checksum. */
  public enum Seal {
    /** The checksum matches. */
    SOUND,
    /** There is no checksum, as in files from older builds. */
    NONE,
    /** The checksum does not match, or is followed by other text. */
    BROKEN
  }

  /** Updates the checksum with more text. */
  public Checksum add(String text) {
    crc.update(text.getBytes(StandardCharsets.UTF_8));
    return this;
  }

  /** Returns the checksum of all text added so far. */
  @Override
  public String toString() {
    String digits = Long.toHexString(crc.getValue());
    return "0".repeat(DIGITS - digits.length()) + digits;
  }

  /** Returns the checksum of a text. */
  public static String of(String text) {
    return new Checksum().add(text).toString();
  }

  /** Appends a {@code crc} field to a non-empty JSON object. It covers everything before it. */
  public static String seal(String object) {
    String fields = object.substring(0, object.length() - 1);
    return fields + FIELD + of(fields) + END;
  }

  /** Returns whether a line is truncated before the end of its checksum. */
  static boolean isCutOff(String line) {
    int at = line.lastIndexOf(FIELD);
    return at < 0 || line.length() < at + FIELD.length() + DIGITS + END.length();
  }

  /** Verifies a line against its {@code crc} field. */
  public static Seal sealOf(String line) {
    int at = line.lastIndexOf(FIELD);
    if (at < 0) {
      return Seal.NONE;
    }
    return line.substring(at).equals(FIELD + of(line.substring(0, at)) + END)
        ? Seal.SOUND
        : Seal.BROKEN;
  }
}
