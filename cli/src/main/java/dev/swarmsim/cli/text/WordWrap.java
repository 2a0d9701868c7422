package dev.swarmsim.cli.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Wraps text at word boundaries. */
public final class WordWrap {
  private static final Pattern BEFORE_OPTION = Pattern.compile(" (?=--)");

  private WordWrap() {}

  /**
   * Wraps at spaces; a word longer than a line is not split.
   *
   * @param width the longest line, in characters
   * @param hang indentation of continuation lines
   */
  public static List<String> wrap(String text, int width, int hang) {
    var lines = new ArrayList<String>();
    String rest = text;
    String indent = "";
    while (rest.length() > width - indent.length()) {
      int room = width - indent.length();
      int blank = rest.lastIndexOf(' ', room);
      // Do not break inside the indentation.
      if (blank <= leadingBlanks(rest)) {
        blank = rest.indexOf(' ', room);
      }
      if (blank < 0) {
        break;
      }
      lines.add((indent + rest.substring(0, blank)).stripTrailing());
      rest = rest.substring(blank).stripLeading();
      indent = " ".repeat(hang);
    }
    lines.add(indent + rest);
    return List.copyOf(lines);
  }

  /**
   * Wraps a shell command before its options, keeping each value with its option.
   *
   * @param width the longest line, in characters, including the trailing backslash
   * @param hang indentation of continuation lines
   */
  public static List<String> wrapCommand(String command, int width, int hang) {
    var lines = new ArrayList<String>();
    String line = "";
    for (String part : BEFORE_OPTION.splitAsStream(command).toList()) {
      if (line.isEmpty()) {
        line = part;
      } else if (line.length() + 1 + part.length() > width - 2 && !endsInQuotes(line)) {
        lines.add(line + " \\");
        line = " ".repeat(hang) + part;
      } else {
        line = line + " " + part;
      }
    }
    lines.add(line);
    return List.copyOf(lines);
  }

  /** Between single quotes, a backslash does not continue the line. */
  private static boolean endsInQuotes(String line) {
    return line.chars().filter(c -> c == '\'').count() % 2 == 1;
  }

  private static int leadingBlanks(String text) {
    return text.length() - text.stripLeading().length();
  }
}
