package dev.swarmsim.simulator.lessons.play;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** Buffer that keeps the latest lines, since a learner may stay in a step for hours. */
final class RecentLines {
  private static final int MAX_LINES = 60;

  private final ArrayDeque<String> lines = new ArrayDeque<>();
  private long dropped;

  void add(String line) {
    lines.add(line);
    if (lines.size() > MAX_LINES) {
      lines.removeFirst();
      dropped++;
    }
  }

  boolean isEmpty() {
    return lines.isEmpty();
  }

  /** Returns the lines and empties the buffer. */
  List<String> drain() {
    var drained = new ArrayList<>(lines);
    if (dropped > 0) {
      drained.addFirst("(" + dropped + " earlier lines are left out)");
    }
    lines.clear();
    dropped = 0;
    return drained;
  }
}
