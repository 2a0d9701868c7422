package dev.swarmsim.simulator.run.stored;

import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.base.text.TextException;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes the days in clock times and in the names of checks as hours, which is their first wording.
 * Days in a user's condition or command have always been quoted, and stay.
 */
public final class DaysAsHours {
  private static final int MAX_DAYS = 36_500;
  private static final Pattern CLOCK =
      Pattern.compile("\\b(\\d{1,6})d (\\d{1,2})(?=:\\d\\d:\\d\\d)");
  private static final Pattern DAYS = Pattern.compile("(?<=[ -])\\d+d[\\d.a-z]*");

  /** The parts of a check's name in which swarmsim formats the durations. */
  private static final Pattern FORMATTED =
      Pattern.compile(
          "^at [^ :]+|^within \\S+ of [^ :]+|: skip [^ :]+|: clock of .*? jumps by [^ :]+");

  private DaysAsHours() {}

  /** Converts a text, which may begin with the name of a check. */
  public static String in(String text) {
    String named = FORMATTED.matcher(text).replaceAll(DaysAsHours::part);
    return CLOCK.matcher(named).replaceAll(DaysAsHours::hours);
  }

  private static String part(MatchResult part) {
    return Matcher.quoteReplacement(DAYS.matcher(part.group()).replaceAll(DaysAsHours::duration));
  }

  private static String duration(MatchResult days) {
    try {
      return Durations.format(Durations.parse(days.group(), MAX_DAYS));
    } catch (TextException noDuration) {
      return days.group();
    }
  }

  private static String hours(MatchResult clock) {
    return Long.toString(Long.parseLong(clock.group(1)) * 24 + Long.parseLong(clock.group(2)));
  }
}
