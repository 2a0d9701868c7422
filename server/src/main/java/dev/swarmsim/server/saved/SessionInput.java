package dev.swarmsim.server.saved;

import dev.swarmsim.server.observed.ClientCommand;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.run.terminal.TerminalLine;
import dev.swarmsim.simulator.scenario.Step;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A command or fault that has entered a stage. It is completed when its result is known. */
final class SessionInput {
  /** Has the time since the boot, and machines as its targets. */
  Step step;

  /** The files that a command has read, by path. */
  final Map<String, String> files = new TreeMap<>();

  /** The command of a real client without its private values. */
  Optional<ClientCommand> masked = Optional.empty();

  /** Empty for a fault, and while a command runs. */
  Optional<CommandClient.Result> result = Optional.empty();

  /** For a line of the terminal, that line. For one of its commands or faults, the same. */
  Optional<TerminalLine> line = Optional.empty();

  /** What a command of such a line has read from the shell; {@code -} is its standard input. */
  final Map<String, String> fromShell = new TreeMap<>();

  long durationNanos;

  SessionInput(Step step) {
    this.step = step;
  }

  void ended(long nowNanos, CommandClient.Result printed) {
    durationNanos = nowNanos - step.atNanos();
    result = Optional.of(printed);
  }
}
