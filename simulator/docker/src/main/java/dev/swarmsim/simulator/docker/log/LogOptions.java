package dev.swarmsim.simulator.docker.log;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.engine.LogLine;
import dev.swarmsim.simulator.engine.dockerd.LogFilter;
import dev.swarmsim.simulator.engine.dockerd.Timestamps;
import dev.swarmsim.simulator.engine.json.Rfc3339;
import java.util.List;
import picocli.CommandLine.Option;

/** Flags that select and format log lines. */
public final class LogOptions {
  @Option(
      names = {"-n", "--tail"},
      paramLabel = "N",
      description = "Number of lines from the end (default all).")
  private String tail = "all";

  @Option(names = "--since", paramLabel = "TIME", description = "Only lines since then.")
  private String since = "";

  @Option(
      names = {"-t", "--timestamps"},
      description = "With the time of each line.")
  private boolean timestamps;

  @Option(names = "--details", description = "With a blank for what log drivers add.")
  private boolean details;

  @Option(
      names = {"-f", "--follow"},
      description = "Follows the log until it ends or the command is interrupted.")
  private boolean follow;

  /** Returns whether {@code --follow} is set. */
  public boolean follow() {
    return follow;
  }

  /**
   * Returns the filter for these flags.
   *
   * @param until the value of {@code --until}; empty for no end
   */
  public LogFilter filter(CommandContext context, String until) {
    long now = context.clock().nowNanos();
    return new LogFilter(
        tail, Timestamps.optionalNanos(since, now), Timestamps.optionalNanos(until, now));
  }

  /** Prints the selected lines, each to the stream that the container wrote it to. */
  public void print(CommandContext context, List<LogLine> log, String prefix) {
    printMatching(context, log, prefix, filter(context, ""));
  }

  /** Prints the lines that a filter selects. */
  public void printMatching(
      CommandContext context, List<LogLine> log, String prefix, LogFilter filter) {
    log.stream()
        .skip(filter.firstIndex(log))
        .filter(filter::matches)
        .forEach(line -> printLine(context, line, prefix));
  }

  /** Prints the lines written after a time. */
  public void printSince(CommandContext context, List<LogLine> log, String prefix, long timeNanos) {
    log.stream()
        .filter(line -> line.timeNanos() > timeNanos)
        .forEach(line -> printLine(context, line, prefix));
  }

  private void printLine(CommandContext context, LogLine line, String prefix) {
    if (line.error()) {
      context.printError(text(line, prefix));
    } else {
      context.print(text(line, prefix));
    }
  }

  private String text(LogLine line, String prefix) {
    String time = timestamps ? Rfc3339.fixedWidth(line.timeNanos()) + " " : "";
    return time + prefix + (details ? " " : "") + line.text();
  }
}
