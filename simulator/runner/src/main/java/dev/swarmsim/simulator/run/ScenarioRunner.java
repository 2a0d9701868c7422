package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.orchestrators.Orchestrators;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import dev.swarmsim.simulator.verdict.ScenarioRun;

/**
 * Reads scenarios, and runs them on their orchestrators. The same scenario, seed and version always
 * produce the same events, and so the same trace hash.
 */
public final class ScenarioRunner {
  private ScenarioRunner() {}

  /** Returns a reader that validates check names, commands and their flags. */
  public static ScenarioReader reader() {
    return new ScenarioReader(Orchestrators.DIALECTS, Orchestrators::imported);
  }

  /** Runs a scenario to its verdict. {@link ScenarioRun#open} runs it event by event. */
  public static RunResult run(ScenarioSpec scenario, RunOptions options) {
    return ScenarioRun.open(scenario, options).finish();
  }
}
