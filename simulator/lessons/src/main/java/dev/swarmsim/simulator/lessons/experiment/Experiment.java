package dev.swarmsim.simulator.lessons.experiment;

import dev.swarmsim.simulator.scenario.ScenarioSpec;

/** A measurement whose result depends only on its parameters, the scenario and the seed. */
public sealed interface Experiment permits ElectionTimeoutExperiment, CommitTimeExperiment {
  /**
   * Runs all trials.
   *
   * @param scenario the lesson's swarm
   */
  ExperimentResult run(ScenarioSpec scenario, long seed);
}
