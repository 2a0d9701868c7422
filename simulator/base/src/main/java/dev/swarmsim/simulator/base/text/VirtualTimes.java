package dev.swarmsim.simulator.base.text;

import java.util.Locale;

/** Formats virtual time for display. */
public final class VirtualTimes {
  private static final long NANOS_PER_MILLI = 1_000_000;

  private VirtualTimes() {}

  /**
   * Formats minutes, seconds and milliseconds, rounded down: {@code 1:30.250}; hours and days only
   * if needed: {@code 101d 0:03:00.000}.
   */
  public static String clock(long nanos) {
    long millis = nanos / NANOS_PER_MILLI;
    if (millis < 0) {
      return "-" + clock(-millis * NANOS_PER_MILLI);
    }
    long minutes = millis / 60_000;
    String rest = String.format(Locale.ROOT, "%02d.%03d", millis / 1_000 % 60, millis % 1_000);
    long hours = minutes / 60;
    String days = hours < 24 ? "" : hours / 24 + "d ";
    return minutes < 60
        ? minutes + ":" + rest
        : String.format(Locale.ROOT, "%s%d:%02d:%s", days, hours % 24, minutes % 60, rest);
  }
}
