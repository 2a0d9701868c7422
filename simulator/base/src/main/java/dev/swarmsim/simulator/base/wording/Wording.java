package dev.swarmsim.simulator.base.wording;

import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A message's display text and its original wording for the trace hash.
 *
 * <p>The display text must keep the arguments ({@code %s}) and their order, and may start or end
 * with one only if the original does. This lets {@link #restore} find it in any output.
 */
final class Wording {
  private static final String ARGUMENT = "%s";

  private final String text;
  private final String inTrace;
  private final Pattern printed;
  private final String restored;

  /**
   * @throws IllegalArgumentException if the original wording cannot be restored
   */
  Wording(String text, String inTrace) {
    this.text = text;
    this.inTrace = inTrace;
    boolean begins = text.startsWith(ARGUMENT);
    boolean ends = text.endsWith(ARGUMENT);
    if (arguments(text) != arguments(inTrace)
        || (begins && !inTrace.startsWith(ARGUMENT))
        || (ends && !inTrace.endsWith(ARGUMENT))) {
      throw new IllegalArgumentException(
          "\"%s\" must have the arguments of \"%s\", and start or end with one only if that does"
              .formatted(text, inTrace));
    }
    // Leading and trailing arguments stay in place, so they need not be matched.
    this.printed = Pattern.compile(pattern(inside(text, begins, ends)));
    this.restored = inside(inTrace, begins, ends);
  }

  private static String inside(String text, boolean begins, boolean ends) {
    int from = begins ? ARGUMENT.length() : 0;
    return text.substring(from, text.length() - (ends ? ARGUMENT.length() : 0));
  }

  private static String pattern(String inside) {
    return Pattern.quote(inside).replace(ARGUMENT, "\\E(.*?)\\Q");
  }

  private static int arguments(String text) {
    return text.split(ARGUMENT, -1).length - 1;
  }

  private static Object[] arguments(MatchResult found) {
    return IntStream.rangeClosed(1, found.groupCount()).mapToObj(found::group).toArray();
  }

  /** Returns the display text. */
  String text(Object... arguments) {
    return text.formatted(arguments);
  }

  /** Returns the original wording. */
  String inTrace(Object... arguments) {
    return inTrace.formatted(arguments);
  }

  /** Returns whether the two texts differ. */
  boolean reworded() {
    return !text.equals(inTrace);
  }

  /** Replaces each occurrence of the display text with the original wording. */
  String restore(String output) {
    return printed
        .matcher(output)
        .replaceAll(found -> Matcher.quoteReplacement(restored.formatted(arguments(found))));
  }
}
