package dev.swarmsim.simulator.report.compare;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The timeline of one side of a comparison. Its memory is bounded. */
final class SideRows {
  static final int MAX_ROWS = 5_000;

  /** How many rows are searched for a repetition. */
  private static final int REPETITION_WINDOW = 8;

  private final ComparisonRow.Side side;
  private final TreeMap<Long, ComparisonRow> rows = new TreeMap<>();

  /** The latest text about each subject. It is never iterated, so its order does not matter. */
  private final Map<String, String> said = new HashMap<>();

  /** The rows of the current instant by subject, of which only the last is kept. */
  private final Map<String, String> current = new LinkedHashMap<>();

  private long omitted;
  private long nowNanos;

  SideRows(ComparisonRow.Side side) {
    this.side = side;
  }

  ComparisonRow.Side side() {
    return side;
  }

  /** Adds a row about a subject, unless the text repeats the subject's latest row. */
  void say(long timeNanos, String subject, String text) {
    advanceTo(timeNanos);
    current.put(subject, text);
  }

  /** Like {@link #say}, but only if the subject has had a row, as for the end of an outage. */
  void sayAgain(long timeNanos, String subject, String text) {
    advanceTo(timeNanos);
    if (said.containsKey(subject)) {
      current.put(subject, text);
    } else {
      current.remove(subject);
    }
  }

  /** Forgets a subject that no longer exists. */
  void forget(long timeNanos, String subject) {
    advanceTo(timeNanos);
    current.remove(subject);
    said.remove(subject);
  }

  private void advanceTo(long nanos) {
    if (nanos > nowNanos) {
      flush();
      nowNanos = nanos;
    }
  }

  private void flush() {
    current.forEach((subject, text) -> {
      if (!text.equals(said.put(subject, text))) {
        add(new ComparisonRow(nowNanos, side, text, 1));
      }
    });
    current.clear();
  }

  /** Adds a row about this side. */
  void event(long timeNanos, String text) {
    advanceTo(timeNanos);
    add(new ComparisonRow(nowNanos, side, text, 1));
  }

  /**
   * Adds a row about a fault or a user's change. Later rows are not counted as repetitions of rows
   * before it.
   */
  void cause(long timeNanos, String text) {
    advanceTo(timeNanos);
    add(new ComparisonRow(timeNanos, ComparisonRow.Side.BOTH, text, 1));
  }

  /** Adds a row, or counts it if it repeats a recent one, as in a restart loop. */
  private void add(ComparisonRow row) {
    int searched = 0;
    for (Map.Entry<Long, ComparisonRow> entry : rows.descendingMap().entrySet()) {
      ComparisonRow earlier = entry.getValue();
      if (earlier.side() != side || row.side() != side || ++searched > REPETITION_WINDOW) {
        break;
      } else if (earlier.text().equals(row.text())) {
        // The first occurrence stays in place. The row with the count moves to the end at each
        // repetition, so that the last row always shows the current state.
        boolean repeated = earlier.count() > 1;
        if (repeated) {
          rows.remove(entry.getKey());
        }
        row = new ComparisonRow(row.timeNanos(), side, row.text(), earlier.count() + 1);
        break;
      }
    }
    rows.put(rows.isEmpty() ? 0 : rows.lastKey() + 1, row);
    if (rows.size() > MAX_ROWS) {
      rows.pollFirstEntry();
      omitted++;
    }
  }

  List<ComparisonRow> rows() {
    flush();
    return List.copyOf(rows.values());
  }

  long omittedRows() {
    return omitted;
  }
}
