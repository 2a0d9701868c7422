package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.scenario.ScenarioSpec;

/** The service behind {@link ScenarioRunner#run}. The module {@code runner} provides it. */
public interface RunProvider {
  /** Runs a scenario to its verdict. */
  RunResult run(ScenarioSpec scenario, RunOptions options);
}
