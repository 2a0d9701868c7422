package dev.swarmsim.cli.command;

import dev.swarmsim.simulator.check.Checks;
import dev.swarmsim.simulator.run.QuorumExperiment;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.SubsetExperiment;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.Scenario;
import dev.swarmsim.simulator.scenario.ScenarioCatalogue;
import dev.swarmsim.simulator.scenario.ScenarioReader;
import java.util.List;
import java.util.function.Consumer;

/** The production {@link Simulator}, backed by {@link ScenarioRunner}. */
public final class WorldSimulator implements Simulator {
  @Override
  public ScenarioReader reader() {
    return ScenarioRunner.reader();
  }

  @Override
  public List<ScenarioCatalogue.Entry> checks() {
    return Checks.available().stream()
        .map(kind -> new ScenarioCatalogue.Entry(kind.name(), kind.about()))
        .toList();
  }

  @Override
  public RunResult run(Scenario scenario, RunOptions options, Consumer<RunLogLine> log) {
    return ScenarioRunner.run(scenario, options.loggedTo(log));
  }

  @Override
  public WorldStage stage(Scenario scenario, long seed, Consumer<RunLogLine> log) {
    return WorldStage.open(scenario, RunOptions.DEFAULT.withSeed(seed).loggedTo(log));
  }

  @Override
  public QuorumExperiment quorumExperiment() {
    return new SubsetExperiment(Scenario.DEFAULT_SEED);
  }
}
