package dev.swarmsim.cli.lesson;

import dev.swarmsim.cli.report.LogCondenser;
import dev.swarmsim.cli.report.LogPrinter;
import dev.swarmsim.cli.text.Paint;
import dev.swarmsim.simulator.run.StoryLine;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Buffers log lines until a lesson prints them, condensed like the log of a run. */
public final class LessonLog implements Consumer<StoryLine> {
  private static final int NODE_WIDTH = 2;

  /** Column at which the text starts, after the time, node and marker. */
  private static final int HANG = 17;

  private final List<StoryLine> buffer = new ArrayList<>();

  @Override
  public void accept(StoryLine line) {
    buffer.add(line);
  }

  /** Discards the buffered lines. */
  void clear() {
    buffer.clear();
  }

  /** Returns the buffered lines, condensed and wrapped, and clears the buffer. */
  List<String> drain(int width) {
    var lines = new ArrayList<String>();
    var printer =
        new LogPrinter(
            NODE_WIDTH, Paint.PLAIN, line -> lines.addAll(WordWrap.wrap(line, width, HANG)));
    var condenser = new LogCondenser(printer::print);
    buffer.forEach(condenser);
    condenser.end();
    buffer.clear();
    return List.copyOf(lines);
  }
}
