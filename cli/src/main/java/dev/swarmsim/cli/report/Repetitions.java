package dev.swarmsim.cli.report;

import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.VirtualTimes;
import dev.swarmsim.simulator.run.RunLogLine;
import java.util.ArrayList;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Collapses log lines that differ only in their numbers: passes on the first two, then the last one
 * with a count.
 */
final class Repetitions {
  private static final Pattern NUMBER = Pattern.compile("[0-9]+");
  private static final int MAX_REPEATS = 2;

  private final Consumer<RunLogLine> sink;

  /** How often each node has logged each shape of line in this series. */
  private final Map<String, Map<String, Integer>> seen = new TreeMap<>();

  private RunLogLine last;
  private int suppressed;
  private long interruptedNanos;

  Repetitions(Consumer<RunLogLine> sink) {
    this.sink = sink;
  }

  void accept(RunLogLine line) {
    String shape = NUMBER.matcher(line.text()).replaceAll("#");
    Map<String, Integer> shapes = seen.computeIfAbsent(line.node(), _ -> new TreeMap<>());
    if (shapes.merge(shape, 1, Integer::sum) <= MAX_REPEATS) {
      flush();
      sink.accept(line);
    } else {
      suppressed++;
      last = line;
    }
  }

  /**
   * Prepares for a line of another kind. The series continues past it if each node only repeats
   * itself, as candidates do without a quorum.
   */
  void interrupt(long timeNanos) {
    if (seen.values().stream().anyMatch(shapes -> shapes.size() > 1)) {
      end();
    }
    interruptedNanos = timeNanos;
  }

  /** Flushes the count and starts a new series. */
  void end() {
    flush();
    seen.clear();
  }

  private void flush() {
    if (suppressed == 0) {
      return;
    }
    var notes = new ArrayList<String>();
    if (last.timeNanos() < interruptedNanos) {
      notes.add("at " + VirtualTimes.clock(last.timeNanos()));
    }
    if (suppressed > 1) {
      notes.add(Prose.count(suppressed - 1, "similar line") + " left out");
    }
    String text = last.text() + (notes.isEmpty() ? "" : " (" + String.join("; ", notes) + ")");
    long timeNanos = Math.max(last.timeNanos(), interruptedNanos);
    sink.accept(new RunLogLine(timeNanos, last.kind(), last.node(), text));
    suppressed = 0;
  }
}
