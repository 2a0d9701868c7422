package dev.swarmsim.cli.operate;

import java.util.Optional;
import java.util.OptionalInt;
import picocli.CommandLine.Option;

/** The option for the number of runs behind a piece of advice. */
final class RunsOption {
  private static final int MAX_RUNS = 100;

  @Option(
      names = "--runs",
      paramLabel = "N",
      description =
          "Runs with different orders and timings, at most 100 (default: 10, fewer for a large"
              + " swarm).")
  private Optional<Integer> runs = Optional.empty();

  /** Returns the requested number; empty for the default. */
  OptionalInt count() {
    AdviceCommand.require(
        runs.filter(count -> count < 1 || count > MAX_RUNS).isEmpty(),
        "--runs must be from 1 to " + MAX_RUNS);
    return runs.map(OptionalInt::of).orElseGet(OptionalInt::empty);
  }
}
