package dev.swarmsim.simulator.engine.json;

import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.base.time.VirtualClock;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.util.Locale;

/**
 * Timestamps in dockerd's format: RFC 3339 in UTC, with up to nine decimals and no trailing zeros.
 */
public final class Rfc3339 {
  private static final DateTimeFormatter FIXED =
      new DateTimeFormatterBuilder().appendInstant(9).toFormatter(Locale.ROOT);

  private Rfc3339() {}

  /** Formats a virtual time with all nine decimals, as in logs and events. */
  public static String fixedWidth(long timeNanos) {
    return FIXED.format(VirtualClock.EPOCH.plusNanos(timeNanos));
  }

  /** Formats a time given in virtual nanoseconds. */
  public static String text(long timeNanos) {
    String date = VirtualClock.EPOCH.plusNanos(timeNanos).toString();
    // Java writes decimals in groups of three; Go drops trailing zeros.
    if (date.indexOf('.') < 0) {
      return date;
    }
    int end = date.length() - 1;
    while (date.charAt(end - 1) == '0') {
      end--;
    }
    return date.substring(0, end) + "Z";
  }

  /**
   * Parses a timestamp to virtual nanoseconds, which are negative before the virtual epoch.
   *
   * @throws JsonException with Go's message if it is malformed
   */
  public static long nanos(String text) {
    try {
      return Duration.between(VirtualClock.EPOCH, OffsetDateTime.parse(text).toInstant()).toNanos();
    } catch (DateTimeParseException | ArithmeticException malformed) {
      throw new JsonException(
          "parsing time \"\\\"%s\\\"\" as \"\\\"2006-01-02T15:04:05Z07:00\\\"\": cannot parse"
              .formatted(text));
    }
  }
}
