package dev.swarmsim.cli;

import java.util.regex.Pattern;

/** Quotes arguments for a POSIX shell. */
final class ShellQuoting {
  private static final Pattern HARMLESS = Pattern.compile("[A-Za-z0-9_./:=@%+,-]+");

  private ShellQuoting() {}

  /** Returns the word, in single quotes if it contains special characters. */
  static String quote(String word) {
    return HARMLESS.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
