package dev.swarmsim.cli.report;

import dev.swarmsim.simulator.run.RunLogLine;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Collapses log lines that differ only in their numbers: passes on the first two, then a count and
 * the last one.
 */
final class Repetitions {
  private static final Pattern NUMBER = Pattern.compile("[0-9]+");
  private static final int MAX_REPEATS = 2;

  private final Consumer<RunLogLine> sink;
  private final Map<String, Integer> seen = new TreeMap<>();
  private RunLogLine last;
  private int suppressed;

  Repetitions(Consumer<RunLogLine> sink) {
    this.sink = sink;
  }

  void accept(RunLogLine line) {
    String shape = line.node() + " " + NUMBER.matcher(line.text()).replaceAll("#");
    if (seen.merge(shape, 1, Integer::sum) <= MAX_REPEATS) {
      sink.accept(line);
    } else {
      suppressed++;
      last = line;
    }
  }

  /** Flushes the count and starts a new series. */
  void end() {
    if (suppressed == 1) {
      sink.accept(last);
    } else if (suppressed > 1) {
      String text = "... " + (suppressed - 1) + " more like these, then: " + last.text();
      sink.accept(new RunLogLine(last.timeNanos(), last.kind(), last.node(), text));
    }
    suppressed = 0;
    seen.clear();
  }
}
