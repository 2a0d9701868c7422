package dev.swarmsim.cli.learn.lesson;

import dev.swarmsim.cli.text.WordWrap;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Fits output into a narrow terminal: drops trailing table columns that do not fit, and wraps text.
 */
final class Printout {
  /** A column title: one space separates its words, and two or more separate titles. */
  private static final Pattern TITLE = Pattern.compile("[A-Z]+(?: [A-Z]+)*");

  private Printout() {}

  /**
   * @param width the longest line, in characters
   */
  static List<String> lines(List<String> output, int width) {
    if (!output.isEmpty() && isTable(output.getFirst())) {
      int end = tableEnd(output, width);
      return output.stream().map(line -> cut(line, end)).toList();
    }
    return output.stream().flatMap(line -> WordWrap.wrap(line, width, 2).stream()).toList();
  }

  private static boolean isTable(String header) {
    return header.contains("  ")
        && TITLE.matcher(header).lookingAt()
        && header.equals(header.toUpperCase(Locale.ROOT));
  }

  /** Returns the offset of the first column that does not fit. */
  private static int tableEnd(List<String> table, int width) {
    Matcher title = TITLE.matcher(table.get(0));
    int end = 0;
    while (title.find()) {
      int start = title.start();
      if (table.stream().allMatch(line -> cut(line, start).length() <= width)) {
        end = start;
      }
    }
    boolean whole = table.stream().allMatch(line -> line.stripTrailing().length() <= width);
    return whole ? Integer.MAX_VALUE : end;
  }

  private static String cut(String line, int end) {
    return line.substring(0, Math.min(end, line.length())).stripTrailing();
  }
}
