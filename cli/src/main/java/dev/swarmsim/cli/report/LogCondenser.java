package dev.swarmsim.cli.report;

import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.RunLogLine.Kind;
import dev.swarmsim.simulator.run.explain.ExplanationText;
import dev.swarmsim.simulator.scenario.ClusterWords;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Condenses the log of a run. Tasks, pods and nodes with the same change within five seconds share
 * a line, lines that differ only in numbers are counted, and long output is truncated. An
 * explanation keeps its latest events and its conclusions.
 *
 * <p>Lines with a time keep their order. Output stands directly under its command: it overtakes the
 * buffered lines, and if others were printed in between, the command is repeated. Call {@link #end}
 * after the last line, and before printing a line from elsewhere.
 */
public final class LogCondenser implements Consumer<RunLogLine> {
  private static final int LONGEST_OUTPUT = 8;

  /** Progress lines, which docker overwrites on a terminal while it waits for a service. */
  private static final Pattern PROGRESS =
      Pattern.compile("overall progress: .*|[0-9]+/[0-9]+: .*|verify: Waiting .*|\\s*");

  private static final long GROUP_NANOS = 5_000_000_000L;

  private final Consumer<RunLogLine> sink;
  private final List<LogLineGroup> waiting = new ArrayList<>();

  /** The buffered lines of an explanation, before its conclusions. */
  private final List<RunLogLine> history = new ArrayList<>();

  private final Repetitions repetitions;
  private final ClusterWords words;
  private Optional<RunLogLine> command = Optional.empty();

  /** Whether other lines stand between the latest command and any output that follows. */
  private boolean separated;

  private boolean explains;
  private boolean concludes;
  private int outputLines;
  private RunLogLine lastOutput;

  /**
   * @param sink receives the condensed log
   */
  public LogCondenser(ClusterWords words, Consumer<RunLogLine> sink) {
    this.words = words;
    this.sink = sink;
    this.repetitions = new Repetitions(this::pass);
  }

  private void pass(RunLogLine line) {
    separated = line.kind() != Kind.COMMAND && line.kind() != Kind.LATE;
    command = separated ? command : Optional.of(line);
    sink.accept(line);
  }

  @Override
  public void accept(RunLogLine line) {
    if (line.kind() != Kind.OUTPUT) {
      endOutput();
      explains = line.kind() == Kind.COMMAND && line.text().startsWith("explain ");
      concludes = false;
    }
    switch (line.kind()) {
      case TASK, NODE -> await(line);
      case RAFT -> {
        flushGroups();
        repetitions.accept(line);
      }
      case OUTPUT -> output(line);
      case COMMAND, LATE, CHECK -> {
        flushGroups();
        repetitions.interrupt(line.timeNanos());
        pass(line);
      }
      case FAULT -> {
        flushGroups();
        repetitions.end();
        pass(line);
      }
    }
  }

  /** Returns whether this is a progress line that a terminal would overwrite. */
  public static boolean isProgress(RunLogLine line) {
    return line.kind() == Kind.OUTPUT && PROGRESS.matcher(line.text()).matches();
  }

  /** Flushes the buffered lines. */
  public void end() {
    endOutput();
    flushGroups();
    repetitions.end();
    separated = true;
  }

  private void await(RunLogLine line) {
    repetitions.end();
    if (!waiting.isEmpty() && line.timeNanos() - waiting.get(0).sinceNanos() > GROUP_NANOS) {
      flushGroups();
    }
    var single = new LogLineGroup(line, words);
    for (LogLineGroup group : waiting) {
      if (group.tryAdd(single)) {
        return;
      }
    }
    waiting.add(single);
  }

  private void flushGroups() {
    waiting.stream()
        .map(LogLineGroup::line)
        .sorted(Comparator.comparingLong(RunLogLine::timeNanos))
        .forEach(this::pass);
    waiting.clear();
  }

  private void output(RunLogLine line) {
    if (isProgress(line)) {
      return;
    }
    if (separated) {
      flushGroups();
      repetitions.interrupt(line.timeNanos());
      command.ifPresent(
          typed -> pass(new RunLogLine(line.timeNanos(), Kind.LATE, typed.node(), typed.text())));
    }
    concludes |= explains && line.text().startsWith("conclusion: ");
    if (concludes) {
      endOutput();
      sink.accept(line);
      return;
    }
    if (explains) {
      history.add(line);
      return;
    }
    outputLines++;
    lastOutput = line;
    if (outputLines <= LONGEST_OUTPUT) {
      sink.accept(line);
    }
  }

  /** Passes on the last lines of an explanation, if possible from the start of an event. */
  private void endHistory() {
    int from = Math.max(0, history.size() - LONGEST_OUTPUT);
    int earliest = Math.max(0, from - LONGEST_OUTPUT);
    while (from > earliest && ExplanationText.isDetail(history.get(from).text())) {
      from--;
    }
    if (from > 0) {
      RunLogLine first = history.getFirst();
      String text = from == 1 ? first.text() : "... " + from + " earlier lines";
      sink.accept(new RunLogLine(first.timeNanos(), Kind.OUTPUT, first.node(), text));
    }
    history.subList(from, history.size()).forEach(sink);
    history.clear();
  }

  private void endOutput() {
    endHistory();
    int more = outputLines - LONGEST_OUTPUT;
    if (more > 0) {
      String text = more == 1 ? lastOutput.text() : "... " + more + " more lines";
      sink.accept(new RunLogLine(lastOutput.timeNanos(), Kind.OUTPUT, lastOutput.node(), text));
    }
    outputLines = 0;
  }
}
