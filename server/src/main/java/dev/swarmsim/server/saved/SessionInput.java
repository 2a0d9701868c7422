package dev.swarmsim.server.saved;

import dev.swarmsim.server.observed.ClientCommand;
import dev.swarmsim.simulator.machine.CommandClient;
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

  long durationNanos;

  SessionInput(Step step) {
    this.step = step;
  }

  void ended(long nowNanos, CommandClient.Result printed) {
    durationNanos = nowNanos - step.atNanos();
    result = Optional.of(printed);
  }
}
