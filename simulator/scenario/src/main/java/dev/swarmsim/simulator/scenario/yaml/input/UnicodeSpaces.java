package dev.swarmsim.simulator.scenario.yaml.input;

import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Detects Unicode spaces that YAML does not treat as whitespace. They come from text copied from
 * web pages or PDFs and look like normal spaces.
 */
final class UnicodeSpaces {
  static final String MESSAGE =
      "Unicode space, probably copied from a web page; replace it with a normal space";

  private static final String ANY = "[\\u00a0\\u2000-\\u200b\\u202f\\u3000]";
  private static final Pattern SPACE = Pattern.compile(ANY);
  private static final Pattern FIRST = Pattern.compile("(?:[^ ]+:)?" + ANY);

  private UnicodeSpaces() {}

  /** Returns the index of the first one in a line. */
  static OptionalInt in(String line) {
    Matcher space = SPACE.matcher(line);
    return space.find() ? OptionalInt.of(space.start()) : OptionalInt.empty();
  }

  /**
   * Returns the index of one that starts an unquoted scalar or follows its first colon, where a
   * normal space would be a separator. Elsewhere it is part of the text.
   */
  static OptionalInt joining(String plainText) {
    Matcher first = FIRST.matcher(plainText);
    return first.lookingAt() ? OptionalInt.of(first.end() - 1) : OptionalInt.empty();
  }
}
