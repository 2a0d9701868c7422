package dev.swarmsim.simulator.engine.json;

import static dev.swarmsim.simulator.base.text.Durations.SECOND_NANOS;

import java.util.Locale;

/** Formats durations as Docker's go-units does: "About a minute", "3 weeks". */
public final class HumanDuration {

  private HumanDuration() {}

  /** Formats a duration; a negative one counts as 0. */
  public static String of(long nanos) {
    long seconds = Math.max(0, nanos) / SECOND_NANOS;
    if (seconds < 1) {
      return "Less than a second";
    }
    if (seconds == 1) {
      return "1 second";
    }
    if (seconds < 60) {
      return seconds + " seconds";
    }
    long minutes = seconds / 60;
    if (minutes == 1) {
      return "About a minute";
    }
    if (minutes < 60) {
      return minutes + " minutes";
    }
    return ofHours(seconds);
  }

  private static String ofHours(long seconds) {
    // Hours are rounded, whereas seconds and minutes are truncated.
    long hours = (seconds + 1800) / 3600;
    if (hours == 1) {
      return "About an hour";
    }
    if (hours < 48) {
      return hours + " hours";
    }
    if (hours < 24 * 7 * 2) {
      return hours / 24 + " days";
    }
    if (hours < 24 * 30 * 2) {
      return hours / 24 / 7 + " weeks";
    }
    if (hours < 24 * 365 * 2) {
      return hours / 24 / 30 + " months";
    }
    return seconds / 3600 / 24 / 365 + " years";
  }

  /** Formats an age for task tables: in lower case, followed by "ago". */
  public static String ago(long nanos) {
    return of(nanos).toLowerCase(Locale.ROOT) + " ago";
  }
}
