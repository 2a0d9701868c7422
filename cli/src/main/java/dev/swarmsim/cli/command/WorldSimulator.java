package dev.swarmsim.cli.command;

import dev.swarmsim.simulator.check.Checks;
import dev.swarmsim.simulator.run.Orchestrators;
import dev.swarmsim.simulator.run.QuorumExperiment;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.SubsetExperiment;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.ScenarioCatalogue;
import dev.swarmsim.simulator.scenario.ScenarioParser;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import java.util.function.Consumer;

/** The production {@link Simulator}, backed by {@link ScenarioRunner}. */
public final class WorldSimulator implements Simulator {
  @Override
  public ScenarioParser reader() {
    return Orchestrators.parser();
  }

  @Override
  public List<ScenarioCatalogue.Entry> checks() {
    return Checks.available().stream()
        .map(kind -> new ScenarioCatalogue.Entry(kind.name(), kind.about()))
        .toList();
  }

  @Override
  public RunResult run(ScenarioSpec scenario, RunOptions options, Consumer<RunLogLine> log) {
    return ScenarioRunner.run(scenario, options.loggedTo(log));
  }

  @Override
  public WorldStage stage(ScenarioSpec scenario, long seed, Consumer<RunLogLine> log) {
    return WorldStage.open(scenario, RunOptions.DEFAULT.withSeed(seed).loggedTo(log));
  }

  @Override
  public QuorumExperiment quorumExperiment() {
    return new SubsetExperiment(ScenarioSpec.DEFAULT_SEED);
  }
}
