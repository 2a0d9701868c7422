package dev.swarmsim.cli.testing;

import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.simulator.record.Difference;
import dev.swarmsim.simulator.record.TraceBuffer;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/** Executes every run twice and reports the first event at which the two diverge. */
final class DeterminismCheckSimulator extends ForwardingSimulator {
  private final Simulator plain;
  private final Consumer<String> lines;
  private boolean differed;

  /**
   * @param delegate executes the first run
   * @param plain executes the second run
   * @param lines receives the result of the comparison
   */
  DeterminismCheckSimulator(Simulator delegate, Simulator plain, Consumer<String> lines) {
    super(delegate);
    this.plain = plain;
    this.lines = lines;
  }

  /** Returns whether any second run differed from its first. */
  boolean differed() {
    return differed;
  }

  @Override
  public RunResult run(ScenarioSpec scenario, RunOptions options, Consumer<RunLogLine> log) {
    TraceBuffer first = TraceBuffer.whole();
    TraceBuffer second = TraceBuffer.whole();
    RunResult result = super.run(scenario, options.watchedBy(first), log);
    RunOptions again = options.unwatched().withSeed(result.seed()).watchedBy(second);
    RunResult repeated = plain.run(scenario, again, _ -> {});
    Optional<Difference> difference = Difference.between(first, second);
    if (difference.isPresent()) {
      differed = true;
      lines.accept(
          "not deterministic: two runs of %s produced the traces %s and %s"
              .formatted(scenario.name(), result.traceHash(), repeated.traceHash()));
      difference.get().lines("first", "second").forEach(line -> lines.accept("  " + line));
    } else {
      lines.accept(
          String.format(
              Locale.ROOT,
              "deterministic: two runs of %s produced the same %,d events",
              scenario.name(),
              first.length()));
    }
    return result;
  }
}
