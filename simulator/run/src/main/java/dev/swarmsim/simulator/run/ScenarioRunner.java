package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.run.orchestrators.Orchestrators;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.util.ServiceLoader;

/**
 * Reads scenarios, and runs them on their orchestrators. The same scenario, seed and version always
 * produce the same events, and so the same trace hash.
 */
public final class ScenarioRunner {
  /** Loaded on first use, so that reading needs no provider. */
  private static final class Provided {
    private static final RunProvider RUNS =
        ServiceLoader.load(RunProvider.class, RunProvider.class.getClassLoader())
            .findFirst()
            .orElseThrow(() ->
                new IllegalStateException("running a scenario needs the artifact swarmsim-runner"));
  }

  private ScenarioRunner() {}

  /** Returns a reader that validates check names, commands and their flags. */
  public static ScenarioReader reader() {
    return new ScenarioReader(Orchestrators.DIALECTS, Orchestrators::imported);
  }

  /** Runs a scenario to its verdict. {@code ScenarioRun.open} runs it event by event. */
  public static RunResult run(ScenarioSpec scenario, RunOptions options) {
    return Provided.RUNS.run(scenario, options);
  }
}
