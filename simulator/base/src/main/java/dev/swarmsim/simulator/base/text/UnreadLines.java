package dev.swarmsim.simulator.base.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The numbers of the lines that a reader could not use, which must come in ascending order. */
public final class UnreadLines {
  private static final int MAX_NAMED = 10;

  private final Numbers damaged = new Numbers();
  private final Numbers unrelated = new Numbers();
  private boolean lacksRest;

  private static final class Numbers {
    private final List<String> first = new ArrayList<>();
    private long last;
    private long count;

    void add(long line) {
      if (line != last && ++count <= MAX_NAMED) {
        first.add(Long.toString(line));
      }
      last = line;
    }

    Optional<String> text() {
      if (count == 0) {
        return Optional.empty();
      }
      String more = count > MAX_NAMED ? " and " + (count - MAX_NAMED) + " more" : "";
      return Optional.of((count == 1 ? "line " : "lines ") + String.join(", ", first) + more);
    }
  }

  /** Adds a line that has a part of what the reader looks for. */
  public void addDamaged(long line) {
    damaged.add(line);
  }

  /** Adds the line at which the reader had to stop. */
  public void addRest(long line) {
    damaged.add(line);
    lacksRest = true;
  }

  /** Adds a line with something else, such as a prompt or the log of another program. */
  public void addUnrelated(long line) {
    unrelated.add(line);
  }

  /** Names the damaged lines, as in "lines 3, 7". */
  public Optional<String> damaged() {
    return damaged.text().map(lines -> lacksRest ? lines + ", and all that follows" : lines);
  }

  /** Names the unrelated lines. */
  public Optional<String> unrelated() {
    return unrelated.text();
  }
}
