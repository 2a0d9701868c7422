package dev.swarmsim.simulator.container;

import dev.swarmsim.simulator.container.shell.Printed;
import dev.swarmsim.simulator.container.shell.Shell;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.LogEntry;
import dev.swarmsim.simulator.engine.LogLine;
import dev.swarmsim.simulator.scenario.Behaviour;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;

/**
 * Computes container logs on demand. Logging schedules no events: each request regenerates the
 * lines from the same random streams. Only the last 10,000 lines are returned.
 */
final class Logs {
  private static final int MAX_LINES = 10_000;

  private Logs() {}

  /**
   * Returns the lines logged from the container's start until its exit, or until now.
   *
   * @param commandModel the model of its command
   * @param startupLines what its image prints, unless the scenario defines its output
   * @param nowNanos time of the request
   * @param random creates a fresh random stream for each log pattern, by index
   */
  static List<LogEntry> of(
      Container container,
      CommandModel commandModel,
      List<String> startupLines,
      Behaviour behaviour,
      long nowNanos,
      IntFunction<RandomGenerator> random) {

    long start = container.startedAtNanos();
    long end = container.state().alive() ? nowNanos : container.endedAtNanos();
    var lines = new ArrayList<LogLine>();
    if (behaviour.logs().isEmpty()) {
      startupLines.forEach(line -> lines.add(new LogLine(start, line, false)));
    }
    boolean terminal = container.task().getSpec().getContainer().getTty();
    Optional<Shell> shell = commandModel.evaluate(end - start);
    Function<Printed, LogLine> logged =
        line -> new LogLine(start + line.afterNanos(), line.text(), line.error() && !terminal);
    List<Printed> printed = shell.map(Shell::lines).orElse(List.of());
    int terminated = printed.size() - shell.map(Shell::openLines).orElse(0);
    printed.subList(0, terminated).forEach(line -> lines.add(logged.apply(line)));
    for (int i = 0; i < behaviour.logs().size(); i++) {
      print(behaviour.logs().get(i), start, end, random.apply(i), lines);
    }
    lines.sort(Comparator.comparingLong(LogLine::timeNanos));
    var entries = new ArrayList<LogEntry>();
    lines.forEach(line -> entries.add(new LogEntry(line, true)));
    if (!container.state().alive()) {
      // Docker logs a line when it ends, or when the process exits.
      printed
          .subList(terminated, printed.size())
          .forEach(line -> entries.add(new LogEntry(logged.apply(line), false)));
      shell
          .flatMap(Shell::gap)
          .ifPresent(gap ->
              entries.add(
                  new LogEntry(new LogLine(end, "swarmsim: " + gap.sentence(), !terminal), true)));
    }
    return List.copyOf(entries.subList(Math.max(0, entries.size() - MAX_LINES), entries.size()));
  }

  private static void print(
      Behaviour.Log log, long start, long end, RandomGenerator random, List<LogLine> lines) {
    long number = 1;
    if (log.every().isEmpty()) {
      lines.add(new LogLine(start, text(log, number), false));
      return;
    }
    long at = start + log.every().get().draw(random);
    while (at <= end) {
      lines.add(new LogLine(at, text(log, number++), false));
      at += log.every().get().draw(random);
    }
  }

  private static String text(Behaviour.Log log, long number) {
    return log.line().replace("{n}", Long.toString(number));
  }
}
