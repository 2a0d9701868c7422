package dev.swarmsim.simulator.scenario.commandline;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Splits a line into words as a POSIX shell does: blanks separate, quotes and backslashes keep
 * together. Nothing is expanded: no variables, no globs, no comments (POSIX.1-2017, Shell Command
 * Language, 2.2).
 */
public final class DockerCommandLine {
  private static final Pattern HARMLESS = Pattern.compile("[A-Za-z0-9_./:=@%+,-]+");
  private static final Pattern ASSIGNMENT = Pattern.compile("[A-Za-z_][\\w.-]*=");

  private final String line;
  private final List<String> words = new ArrayList<>();
  private final StringBuilder word = new StringBuilder();
  private boolean inWord;
  private int at;

  private DockerCommandLine(String line) {
    this.line = line;
  }

  /**
   * Splits a line into words.
   *
   * @throws IllegalArgumentException if a quote is not closed or a backslash ends the line
   */
  public static List<String> parse(String line) {
    return new DockerCommandLine(line).split();
  }

  /** Returns whether a word has the form {@code NAME=VALUE}. */
  public static boolean isAssignment(String word) {
    return ASSIGNMENT.matcher(word).lookingAt();
  }

  /** Returns the index after a line's leading assignments and the blank that follows them. */
  public static int commandStart(String line) {
    var reader = new DockerCommandLine(line);
    int start = 0;
    try {
      while (reader.readWord() && isAssignment(reader.words.getLast())) {
        start = reader.at;
      }
    } catch (IllegalArgumentException malformed) {
      // The malformed word counts as the command; parse reports it.
    }
    return start;
  }

  private List<String> split() {
    while (at < line.length()) {
      readWord();
    }
    return List.copyOf(words);
  }

  /** Reads the next word and returns whether there was one. */
  private boolean readWord() {
    int count = words.size();
    while (at < line.length() && words.size() == count) {
      char next = line.charAt(at++);
      switch (next) {
        case ' ', '\t', '\n', '\r' -> endWord();
        case '\'' -> singleQuoted();
        case '"' -> doubleQuoted();
        case '\\' -> escaped();
        default -> add(next);
      }
    }
    endWord();
    return words.size() > count;
  }

  private void singleQuoted() {
    int opened = at;
    inWord = true;
    while (at < line.length()) {
      char next = line.charAt(at++);
      if (next == '\'') {
        return;
      }
      word.append(next);
    }
    throw unclosed('\'', opened);
  }

  private void doubleQuoted() {
    int opened = at;
    inWord = true;
    while (at < line.length()) {
      char next = line.charAt(at++);
      if (next == '"') {
        return;
      }
      if (next == '\\' && at < line.length() && "\\\"$`\n".indexOf(line.charAt(at)) >= 0) {
        next = line.charAt(at++);
        if (next == '\n') {
          continue;
        }
      }
      word.append(next);
    }
    throw unclosed('"', opened);
  }

  private void escaped() {
    if (at == line.length()) {
      throw new IllegalArgumentException(
          "the line ends with a backslash: " + line + "; remove it or write \\\\");
    }
    char next = line.charAt(at++);
    if (next != '\n') {
      add(next);
    }
  }

  private void add(char next) {
    inWord = true;
    word.append(next);
  }

  private void endWord() {
    if (inWord) {
      words.add(word.toString());
      word.setLength(0);
      inWord = false;
    }
  }

  /** Returns a word for a POSIX shell, in single quotes if it contains special characters. */
  public static String quote(String word) {
    return HARMLESS.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
  }

  /** Joins words to the command of a step, in which no {@code $NAME} is then a saved output. */
  public static String ofStep(List<String> words) {
    // A word with a dollar sign is in single quotes, which can end and begin again after it.
    return String.join(" ", words.stream().map(DockerCommandLine::quote).toList())
        .replaceAll("\\$(?=[A-Z])", "\\$''");
  }

  private IllegalArgumentException unclosed(char quote, int opened) {
    return new IllegalArgumentException(
        "the quote " + quote + " at column " + opened + " is never closed: " + line);
  }
}
