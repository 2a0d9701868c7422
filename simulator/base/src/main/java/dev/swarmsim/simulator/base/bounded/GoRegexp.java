package dev.swarmsim.simulator.base.bounded;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A user's regular expression in Go's syntax, run by RE2/J in time linear in the text.
 *
 * <p>RE2/J writes out counted repetitions without a limit, so their size is bounded here.
 */
public final class GoRegexp {
  /** Maximum length of an expression, as written and with its repetitions written out. */
  public static final int MAX_SIZE = 2_000;

  /** One token of an expression; anything that is not named is an atom. */
  private static final Pattern TOKEN =
      Pattern.compile(
          "(?s)\\\\Q(?<quoted>.*?)(?:\\\\E|\\z)|\\\\[pPx]\\{[^}]*}|\\\\."
              + "|\\[\\^?+]?+(?:\\[:\\^?[a-z]+:]|\\\\.|[^]])*+]"
              + "|(?<flags>\\(\\?[a-zA-Z-]*\\))|\\{(?<min>\\d+)(?:,(?<max>\\d*))?}|.");

  /** Go and RE2/J reject larger counts. */
  private static final int MAX_COUNT = 1_000;

  private final com.google.re2j.Pattern compiled;

  /** Thrown for an expression beyond {@link #MAX_SIZE}. */
  public static final class TooLargeException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private TooLargeException() {
      super(
          "the pattern is too large: swarmsim allows "
              + MAX_SIZE
              + " characters, with repetitions written out");
    }
  }

  private GoRegexp(com.google.re2j.Pattern compiled) {
    this.compiled = compiled;
  }

  /**
   * Compiles an expression.
   *
   * @return empty if it is malformed
   * @throws TooLargeException if it exceeds {@link #MAX_SIZE}
   */
  public static Optional<GoRegexp> compile(String expression) {
    return compile(expression, 0);
  }

  /** Like {@link #compile}, but of several alternatives the longest matches, as in POSIX. */
  public static Optional<GoRegexp> compileLongest(String expression) {
    return compile(
        expression, com.google.re2j.Pattern.LONGEST_MATCH | com.google.re2j.Pattern.DOTALL);
  }

  private static Optional<GoRegexp> compile(String expression, int flags) {
    if (expression.length() > MAX_SIZE || expandsTooFar(expression)) {
      throw new TooLargeException();
    }
    try {
      return Optional.of(new GoRegexp(com.google.re2j.Pattern.compile(expression, flags)));
    } catch (com.google.re2j.PatternSyntaxException malformed) {
      return Optional.empty();
    }
  }

  /** Returns an expression that matches exactly this text. */
  public static String quote(String text) {
    return com.google.re2j.Pattern.quote(text);
  }

  /** Returns whether the expression matches anywhere in a text. */
  public boolean occursIn(String text) {
    Cancellation.check();
    return compiled.matcher(text).find();
  }

  /**
   * A part of a text that matches.
   *
   * @param groups the whole part, and then each group; empty for one that took no part
   */
  public record Match(int start, List<String> groups) {}

  public int groupCount() {
    return compiled.groupCount();
  }

  /**
   * Visits the matches that do not overlap, until the visitor returns false. As in Go, no empty
   * match follows another match directly.
   */
  public void forEachMatch(String text, Predicate<Match> visitor) {
    int end = -1;
    for (com.google.re2j.Matcher found = compiled.matcher(text); found.find(); end = found.end()) {
      Cancellation.check();
      if (found.end() > end) {
        var groups = new ArrayList<String>();
        for (int i = 0; i <= found.groupCount(); i++) {
          groups.add(Objects.toString(found.group(i), ""));
        }
        if (!visitor.test(new Match(found.start(), groups))) {
          return;
        }
      }
    }
  }

  private static boolean expandsTooFar(String expression) {
    var groupStarts = new ArrayDeque<Integer>();
    int size = 0;
    // Size of what a repetition would apply to.
    int last = 0;
    Matcher token = TOKEN.matcher(expression);
    while (size <= MAX_SIZE && token.find()) {
      String text = token.group();
      if (token.group("min") != null) {
        int more = last * (Math.max(count(token.group("min")), count(token.group("max"))) - 1);
        size += more;
        last += more;
      } else if (token.group("quoted") != null) {
        size += token.group("quoted").length();
        last = Math.max(last, 1);
      } else if (text.equals("(")) {
        groupStarts.push(size++);
        last = 0;
      } else if (text.equals(")") && !groupStarts.isEmpty()) {
        last = size - groupStarts.pop();
      } else if (token.group("flags") == null) {
        size++;
        last = "*+?".contains(text) ? last + 1 : 1;
      }
    }
    return size > MAX_SIZE;
  }

  /** Returns the number of copies for a count; 1 if it is absent or makes a syntax error. */
  private static int count(String digits) {
    boolean valid = digits != null && digits.matches("\\d{1,4}");
    int count = valid ? Integer.parseInt(digits) : 1;
    return count == 0 || count > MAX_COUNT ? 1 : count;
  }
}
