package dev.swarmsim.cli.report;

import dev.swarmsim.cli.text.InertText;
import dev.swarmsim.cli.text.Paint;
import dev.swarmsim.simulator.base.text.VirtualTimes;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.cluster.WorkloadStatus;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
import java.util.function.Consumer;

/**
 * Prints log lines: virtual time, node, a marker ({@code !} for a fault, {@code $} for a docker
 * command, {@code *} for a check, {@code =} for the state of the quorum or a service) and the text.
 * It prints every line; put a {@link LogCondenser} in front to condense the log.
 */
public final class LogPrinter {
  private static final int TIME_WIDTH = 9;
  private static final int HEADING_WIDTH = 100;
  private static final String LEGEND =
      "$ command   ! fault or repair   = what is true on the machines   * check";

  private final int nodeWidth;
  private final Paint paint;
  private final Consumer<String> lines;

  /**
   * @param nodeWidth the length of the longest node name, in characters
   * @param lines receives the formatted lines
   */
  public LogPrinter(int nodeWidth, Paint paint, Consumer<String> lines) {
    this.nodeWidth = nodeWidth;
    this.paint = paint;
    this.lines = lines;
  }

  /** Prints a scenario's name and description, and the meaning of the markers. */
  void printHeading(String name, String about) {
    var line = new StringBuilder(about.isEmpty() ? name : name + ":");
    for (String word : about.split("\\s+", -1)) {
      if (line.length() + word.length() >= HEADING_WIDTH) {
        lines.accept(line.toString().strip());
        line.setLength(0);
      }
      line.append(' ').append(InertText.of(word));
    }
    lines.accept(line.toString().strip());
    lines.accept(paint.faint(LEGEND));
    lines.accept("");
  }

  /** Prints one line. */
  public void print(RunLogLine line) {
    String text = InertText.of(line.text());
    lines.accept(
        switch (line.kind()) {
          case FAULT -> full(line, paint.warning("! " + text));
          case COMMAND, LATE -> full(line, paint.typed("$ " + InertText.of(typed(line))));
          case OUTPUT -> " ".repeat(TIME_WIDTH + nodeWidth + 8) + text;
          case CHECK -> full(line, paint.strong("* " + text));
          case RAFT, NODE, TASK -> full(line, "  " + text);
        });
  }

  /** Prints a line of a {@link StatusLog}. */
  public void print(long timeNanos, WorkloadStatus.Line line) {
    String text = "= " + InertText.of(line.text());
    lines.accept(full(timeNanos, "", line.good() ? paint.good(text) : paint.bad(text)));
  }

  private String full(RunLogLine line, String text) {
    return full(line.timeNanos(), line.node(), text);
  }

  private String full(long timeNanos, String node, String text) {
    String time = VirtualTimes.clock(timeNanos);
    return " ".repeat(Math.max(0, TIME_WIDTH - time.length()))
        + paint.faint(time)
        + "  "
        + node
        + " ".repeat(Math.max(0, nodeWidth - node.length()))
        + "  "
        + text;
  }

  /** Puts "docker" between the variables and the command, if it runs on a node. */
  private static String typed(RunLogLine line) {
    String program = line.text().split(" ", 2)[0];
    if (program.equals(ScenarioCatalogue.SHELL) && !line.node().isEmpty()) {
      return line.text().substring(program.length()).strip();
    } else if (line.node().isEmpty()
        || program.equals("kubectl")
        || ScenarioCatalogue.isTool(program)) {
      return line.text();
    }
    String command = line.text().replaceFirst("^docker ", "");
    int start = DockerCommandLine.commandStart(command);
    return command.substring(0, start) + "docker " + command.substring(start);
  }
}
