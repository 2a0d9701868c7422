package dev.swarmsim.simulator.base.text;

import static dev.swarmsim.simulator.base.text.Durations.SECOND_NANOS;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Formats the counts, durations and lists in sentences. */
public final class Prose {
  private static final int MAX_NAMES = 5;

  private Prose() {}

  /** Returns "1 task" or "1,200 tasks". */
  public static String count(long number, String noun) {
    return String.format(Locale.ROOT, "%,d %s%s", number, noun, number == 1 ? "" : "s");
  }

  /** Rounds up to whole seconds, since a prediction is no more precise. */
  public static long seconds(long nanos) {
    return Math.ceilDiv(nanos, SECOND_NANOS);
  }

  /** Formats a predicted duration, such as "1m10s". */
  public static String duration(long nanos) {
    return Durations.format(seconds(nanos) * SECOND_NANOS);
  }

  /** Splits a text after each full stop that no small letter follows. */
  public static List<String> sentences(String text) {
    var sentences = new ArrayList<String>();
    int start = 0;
    for (int end = text.indexOf(". "); end >= 0; end = text.indexOf(". ", end + 1)) {
      if (end + 2 < text.length() && !Character.isLowerCase(text.charAt(end + 2))) {
        sentences.add(text.substring(start, end + 1));
        start = end + 2;
      }
    }
    sentences.add(text.substring(start));
    return sentences;
  }

  /** Joins names in their order; a long list ends with "and 7 more". */
  public static String list(Collection<String> names) {
    if (names.size() <= MAX_NAMES + 1) {
      return String.join(", ", names);
    }
    return names.stream().limit(MAX_NAMES).collect(Collectors.joining(", "))
        + " and "
        + (names.size() - MAX_NAMES)
        + " more";
  }

  /** Spells a constant as Docker does: {@code START_FIRST} is "start-first". */
  public static String word(Object constant) {
    return constant.toString().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns a text with a capital first letter. */
  public static String capitalized(String text) {
    return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
  }

  /**
   * Replaces line breaks and control characters, so that foreign text is safe in a comment or log.
   */
  public static String oneLine(String text) {
    return text.replaceAll("[\\p{C}\\p{Z}]++", " ").strip();
  }
}
