package dev.swarmsim.simulator.lesson.experiment;

import dev.swarmsim.simulator.scenario.Scenario;

/** A measurement whose result depends only on its parameters, the scenario and the seed. */
public sealed interface Experiment permits ElectionTimeoutExperiment, CommitTimeExperiment {
  /**
   * Runs all trials.
   *
   * @param scenario the lesson's swarm
   */
  ExperimentResult run(Scenario scenario, long seed);
}
