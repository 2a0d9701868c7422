package dev.swarmsim.simulator.runner.shrink;

import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.Failure;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.runner.diagnosis.ReasonWatch;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.Optional;

/**
 * Runs scenarios in the simulated world. An exception in the simulator also counts as a failure.
 */
public final class WorldTrial implements Trial {
  private final Runs runs;
  private final RunOptions options;

  /** Runs one scenario, as {@link ScenarioRunner#run} does. */
  @FunctionalInterface
  public interface Runs {
    /** Runs a scenario to its verdict. */
    RunResult run(ScenarioSpec scenario, RunOptions options);
  }

  /**
   * @param options run options, such as a planted bug; each scenario keeps its own seed
   */
  public WorldTrial(Runs runs, RunOptions options) {
    this.runs = runs;
    this.options = options;
  }

  @Override
  public Result run(ScenarioSpec scenario) {
    var reasons = new ReasonWatch();
    RunOptions seeded = options.withSeed(scenario.seed()).watchedBy(reasons);
    try {
      RunResult result = runs.run(scenario, seeded);
      long broken =
          result.checks().stream()
              .filter(check -> check.outcome() == CheckResult.Outcome.BROKEN)
              .count();
      return new Result(
          result.failure(scenario.cluster()),
          broken == 1,
          result.traceHash(),
          result.virtualNanos(),
          result.failure().flatMap(reasons::of));
    } catch (IllegalStateException | IllegalArgumentException | NullPointerException ours) {
      Failure failure = Failure.of("the simulator itself fails", 0, ours.toString());
      return new Result(Optional.of(failure), true, "", scenario.endsNanos());
    }
  }
}
