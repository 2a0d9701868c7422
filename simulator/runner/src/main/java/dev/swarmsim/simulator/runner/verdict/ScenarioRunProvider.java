package dev.swarmsim.simulator.runner.verdict;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunProvider;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.scenario.ScenarioSpec;

/** Gives {@code ScenarioRunner} its runs. */
public final class ScenarioRunProvider implements RunProvider {
  @Override
  public RunResult run(ScenarioSpec scenario, RunOptions options) {
    return ScenarioRun.open(scenario, options).finish();
  }
}
