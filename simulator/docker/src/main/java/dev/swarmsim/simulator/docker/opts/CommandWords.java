package dev.swarmsim.simulator.docker.opts;

import java.util.ArrayList;
import java.util.List;

/**
 * Splits a container's command line into words, as docker does with google/shlex.
 *
 * <p>Unlike in a POSIX shell, a backslash in double quotes escapes any character. A {@code #} at
 * the start of a word begins a comment.
 */
public final class CommandWords {
  private static final String SPACES = " \t\r\n";

  private final String line;
  private int position;

  private CommandWords(String line) {
    this.line = line;
  }

  /** Returns the words, without quotes and escapes. */
  public static List<String> split(String line) {
    return new CommandWords(line).words();
  }

  private List<String> words() {
    List<String> words = new ArrayList<>();
    while (position < line.length()) {
      if (atSpace()) {
        position++;
      } else if (line.charAt(position) == '#') {
        int end = line.indexOf('\n', position);
        position = end < 0 ? line.length() : end;
      } else {
        words.add(word());
      }
    }
    return words;
  }

  private String word() {
    var word = new StringBuilder();
    while (position < line.length() && !atSpace()) {
      char next = line.charAt(position++);
      switch (next) {
        case '\'', '"' -> appendQuoted(next, word);
        case '\\' -> word.append(escaped());
        default -> word.append(next);
      }
    }
    return word.toString();
  }

  private void appendQuoted(char quote, StringBuilder word) {
    while (position < line.length()) {
      char next = line.charAt(position++);
      if (next == quote) {
        return;
      }
      word.append(next == '\\' && quote == '"' ? escaped() : next);
    }
    throw new IllegalArgumentException("EOF found when expecting closing quote");
  }

  private char escaped() {
    if (position == line.length()) {
      throw new IllegalArgumentException("EOF found after escape character");
    }
    return line.charAt(position++);
  }

  private boolean atSpace() {
    return SPACES.indexOf(line.charAt(position)) >= 0;
  }
}
