package dev.swarmsim.simulator.kubectl.text;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lines whose cells end with tabs, aligned as by Go's {@code text/tabwriter}. */
public final class TabbedText {
  private final StringBuilder text = new StringBuilder();

  /** Adds a line, or several, with two spaces for each level. */
  public TabbedText line(int level, String line) {
    text.append("  ".repeat(level)).append(line).append('\n');
    return this;
  }

  /** Adds a line with a name and a value. */
  public TabbedText field(int level, String name, Object value) {
    return line(level, name + ":\t" + value);
  }

  /** Returns the lines as {@code kubectl get} aligns them. */
  public String asTable() {
    return aligned(6, 3);
  }

  /** Returns the lines as {@code kubectl describe} aligns them. */
  public String asDescription() {
    return aligned(0, 2);
  }

  /** Returns the lines with their tabs. */
  @Override
  public String toString() {
    return text.toString();
  }

  private String aligned(int minWidth, int padding) {
    List<String[]> rows =
        Stream.of(text.toString().split("\n", -1)).map(line -> line.split("\t", -1)).toList();
    int columns = rows.stream().mapToInt(cells -> cells.length - 1).max().orElse(0);
    for (int column = 0; column < columns; column++) {
      // A column has one width for as long as consecutive lines have a tab after it.
      int first = 0;
      while (first < rows.size()) {
        int end = first;
        int width = minWidth;
        while (end < rows.size() && column < rows.get(end).length - 1) {
          width = Math.max(width, width(rows.get(end++)[column]) + padding);
        }
        for (String[] cells : rows.subList(first, end)) {
          cells[column] += " ".repeat(width - width(cells[column]));
        }
        first = end + 1;
      }
    }
    return rows.stream().map(cells -> String.join("", cells)).collect(Collectors.joining("\n"));
  }

  private static int width(String cell) {
    return cell.codePointCount(0, cell.length());
  }
}
