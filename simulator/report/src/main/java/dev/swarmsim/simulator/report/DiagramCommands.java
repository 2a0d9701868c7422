package dev.swarmsim.simulator.report;

import dev.swarmsim.simulator.run.CommandEnd;
import dev.swarmsim.simulator.run.diagram.DiagramRows;
import dev.swarmsim.simulator.scenario.Action;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Writes the rows about an operator's commands: {@code command} when one starts, {@code committed}
 * when its first change is acknowledged, and {@code result} when it exits.
 *
 * <p>A change that a client requests through an API has no command line. It is written when it is
 * answered, under the name of its operation.
 */
final class DiagramCommands {

  /** Commands that never end are forgotten beyond this number. */
  private static final int MAX_OPEN = 64;

  /** Busy clients get one row in this time; nobody could read more. */
  private static final long CLIENT_INTERVAL_NANOS = 1_000_000_000;

  private final DiagramRows rows;
  private final int maxOutputLength;
  private final Map<Open, Boolean> committed = new LinkedHashMap<>();

  /**
   * The command that exited last. An Engine reports a call just after the command has its result.
   */
  private Optional<Open> exited = Optional.empty();

  private long exitedNanos;
  private long count;
  private long nextClientNanos;

  /** A request for a change, in words such as "create service". */
  record Change(String node, String words, long calledNanos) {}

  /** A command that has not exited. */
  record Open(long number, long startNanos, String node, String line) {}

  DiagramCommands(DiagramRows rows, int maxOutputLength) {
    this.maxOutputLength = maxOutputLength;
    this.rows = rows;
  }

  Open started(long timeNanos, String node, String line) {
    return started(timeNanos, node, line, false);
  }

  /**
   * @param ofScenario whether the scenario has the command. No terminal has shown it then, so its
   *     row also has the text for one
   */
  Open started(long timeNanos, String node, String line, boolean ofScenario) {
    var command = new Open(++count, timeNanos, node, line);
    committed.put(command, false);
    if (committed.size() > MAX_OPEN) {
      committed.remove(committed.keySet().iterator().next());
    }
    String brief =
        DiagramRows.shortened(Action.Command.firstLine(line), DiagramRows.MAX_LINE_LENGTH);
    rows.event(
        "command",
        command.number(),
        ofScenario
            ? List.of(node, brief, DiagramRows.shortened(line, maxOutputLength))
            : List.of(node, brief));
    return command;
  }

  void ended(long timeNanos, Open command, int exitCode, String output) {
    exited.ifPresent(committed::remove);
    exited = Optional.of(command);
    exitedNanos = timeNanos;
    // The end has the error; the beginning of a long output is mostly progress.
    String kept =
        exitCode == 0 || output.length() <= maxOutputLength
            ? DiagramRows.shortened(output, maxOutputLength)
            : "..." + output.substring(output.length() - maxOutputLength);
    rows.event("result", command.number(), List.of(exitCode, kept));
  }

  void ended(CommandEnd end) {
    String line = end.line();
    Open command =
        committed.keySet().stream()
            .filter(open -> !exited.equals(Optional.of(open)))
            .filter(open ->
                open.startNanos() == end.startNanos()
                    && open.node().equals(end.node())
                    && open.line().equals(line))
            .findFirst()
            .orElseGet(() -> started(end.startNanos(), end.node(), line));
    ended(end.endNanos(), command, end.exitCode(), end.output());
  }

  /** Records the response to a change that a client has requested. */
  void answered(Change change, long timeNanos, Optional<String> error) {
    if (timeNanos > exitedNanos) {
      exited.ifPresent(committed::remove);
    }
    Optional<Open> typed =
        committed.keySet().stream()
            .filter(open ->
                open.node().equals(change.node()) && open.startNanos() <= change.calledNanos())
            .reduce((_, newer) -> newer);
    if (typed.isPresent()) {
      acknowledge(typed.get(), error);
    } else if (timeNanos >= nextClientNanos) {
      nextClientNanos = timeNanos + CLIENT_INTERVAL_NANOS;
      Open request = started(change.calledNanos(), change.node(), change.words());
      acknowledge(request, error);
      ended(timeNanos, request, error.isEmpty() ? 0 : 1, error.orElse(""));
    }
  }

  private void acknowledge(Open command, Optional<String> error) {
    if (error.isEmpty() && committed.replace(command, false, true)) {
      rows.event("committed", command.number(), 1);
    }
  }
}
