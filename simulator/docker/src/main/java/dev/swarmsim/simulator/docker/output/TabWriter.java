package dev.swarmsim.simulator.docker.output;

import dev.swarmsim.simulator.docker.command.DockerException;
import java.util.ArrayList;
import java.util.List;

/**
 * A table as docker prints it: columns at least ten wide, three blanks between them, the last one
 * not padded (Go's text/tabwriter as the docker command sets it up).
 */
public final class TabWriter {
  private static final int MIN_WIDTH = 10;
  private static final int PADDING = 3;

  /** Bounds the padding, since one wide cell widens every row. */
  private static final long MAX_BLANKS = 16 << 20;

  private static final long BLANKS_PER_OBJECT = 2_000;

  private final List<List<String>> rows = new ArrayList<>();
  private final int minWidth;
  private int objects;

  public TabWriter() {
    this(MIN_WIDTH);
  }

  /** Creates a table with another minimum column width. */
  public TabWriter(int minWidth) {
    this.minWidth = minWidth;
  }

  /** Adds a row. */
  public void add(List<String> cells) {
    objects++;
    rows.add(List.copyOf(cells));
  }

  /** Adds one or more rows of tab-separated cells. */
  void addLine(String line) {
    objects++;
    for (String row : line.split("\n", -1)) {
      rows.add(List.of(row.split("\t", -1)));
    }
  }

  /** Returns the lines, each ended by a newline. */
  public String render() {
    var text = new StringBuilder();
    if (rows.isEmpty()) {
      return "";
    }
    int[] widths = widths();
    long blanksLeft = MAX_BLANKS + BLANKS_PER_OBJECT * objects;
    for (List<String> row : rows) {
      for (int i = 0; i < row.size(); i++) {
        String cell = row.get(i);
        text.append(cell);
        if (i + 1 < row.size()) {
          int blanks = widths[i] - length(cell);
          blanksLeft -= blanks;
          if (blanksLeft < 0) {
            throw DockerException.refusal(
                "the table is too wide for swarmsim to align; use a format without \"table\"");
          }
          text.append(" ".repeat(blanks));
        }
      }
      text.append('\n');
    }
    return text.toString();
  }

  private int[] widths() {
    int[] widths = new int[rows.stream().mapToInt(List::size).max().orElse(0)];
    for (List<String> row : rows) {
      // Text after the last tab belongs to no column.
      for (int i = 0; i + 1 < row.size(); i++) {
        widths[i] = Math.max(widths[i], Math.max(minWidth, length(row.get(i)) + PADDING));
      }
    }
    return widths;
  }

  private static int length(String cell) {
    return cell.codePointCount(0, cell.length());
  }
}
