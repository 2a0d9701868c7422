package dev.swarmsim.cli.lesson;

import dev.swarmsim.cli.report.Digest;
import dev.swarmsim.cli.report.StoryTeller;
import dev.swarmsim.cli.text.Paint;
import dev.swarmsim.simulator.run.StoryLine;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Buffers log lines until a lesson prints them, condensed like the log of a run. */
public final class Chronicle implements Consumer<StoryLine> {
  private static final int NODE_WIDTH = 2;

  /** Column at which the text starts, after the time, node and marker. */
  private static final int HANG = 17;

  private final List<StoryLine> untold = new ArrayList<>();

  @Override
  public void accept(StoryLine line) {
    untold.add(line);
  }

  /** Discards the buffered lines. */
  void forget() {
    untold.clear();
  }

  /** Returns the buffered lines, condensed and wrapped, and clears the buffer. */
  List<String> tell(int width) {
    var lines = new ArrayList<String>();
    var teller =
        new StoryTeller(
            NODE_WIDTH, Paint.PLAIN, line -> lines.addAll(Prose.wrap(line, width, HANG)));
    var digest = new Digest(teller::tell);
    untold.forEach(digest);
    digest.end();
    untold.clear();
    return List.copyOf(lines);
  }
}
