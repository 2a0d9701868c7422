package dev.swarmsim.simulator.record;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.Optional;

/**
 * Checks that a run depends only on its scenario and seed, by running it twice and comparing every
 * event. A difference is a bug in swarmsim or the JVM.
 */
public final class Determinism {
  /**
   * Comparison of two runs.
   *
   * @param first result of the first run
   * @param second result of the second run
   * @param difference where they diverge; empty if they are identical
   */
  public record Proof(RunResult first, RunResult second, Optional<Difference> difference) {}

  private Determinism() {}

  /**
   * Runs a scenario twice.
   *
   * @param options their observers see only the first run
   */
  public static Proof prove(ScenarioSpec scenario, RunOptions options) {
    return prove(scenario, options, options);
  }

  /**
   * Runs a scenario with two sets of options that must give the same trace, such as the two wires.
   *
   * @param other options of the second run; their observers are ignored
   */
  public static Proof prove(ScenarioSpec scenario, RunOptions options, RunOptions other) {
    TraceBuffer first = TraceBuffer.whole();
    TraceBuffer second = TraceBuffer.whole();
    RunResult one = ScenarioRunner.run(scenario, options.watchedBy(first));
    RunOptions again = other.unwatched().watchedBy(second);
    RunResult two = ScenarioRunner.run(scenario, again);
    return new Proof(one, two, Difference.between(first, second));
  }

  /** Runs a scenario twice and returns the first difference, if any. */
  public static Optional<Difference> check(ScenarioSpec scenario, RunOptions options) {
    return prove(scenario, options).difference();
  }
}
