package dev.swarmsim.cli.command;

import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.runner.subsets.QuorumExperiment;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.util.List;
import java.util.function.Consumer;

/** The simulator as the commands use it; tests substitute a fake. */
public interface Simulator {
  /** Returns a scenario reader that validates check names and docker commands. */
  ScenarioReader reader();

  /** Returns the checks that {@code always:} accepts, each with a description and where it runs. */
  List<ScenarioCatalogue.Entry> checks();

  /**
   * Runs a scenario to its verdict.
   *
   * @param log receives the log lines in order of virtual time
   */
  RunResult run(ScenarioSpec scenario, RunOptions options, Consumer<RunLogLine> log);

  /** Runs a scenario and discards its log. */
  default RunResult run(ScenarioSpec scenario, RunOptions options) {
    return run(scenario, options, _ -> {});
  }

  /**
   * Sets up a scenario's swarm for the caller to drive, without running its steps.
   *
   * @param seed the seed of all random streams
   * @param log receives the log lines in order of virtual time
   */
  WorldStage stage(ScenarioSpec scenario, long seed, Consumer<RunLogLine> log);

  /** Returns the experiment that crashes subsets of managers and attempts a write. */
  QuorumExperiment quorumExperiment(OrchestratorProfile orchestrator);
}
