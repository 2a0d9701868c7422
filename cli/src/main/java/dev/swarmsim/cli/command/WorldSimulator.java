package dev.swarmsim.cli.command;

import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.orchestrators.Orchestrators;
import dev.swarmsim.simulator.runner.subsets.QuorumExperiment;
import dev.swarmsim.simulator.runner.subsets.SubsetExperiment;
import dev.swarmsim.simulator.runner.verdict.ScenarioRun;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Consumer;

/** The production {@link Simulator}, backed by {@link ScenarioRun}. */
public final class WorldSimulator implements Simulator {
  @Override
  public ScenarioReader reader() {
    return ScenarioRunner.reader();
  }

  /** A name that means different things in two orchestrators has an entry for each. */
  @Override
  public List<ScenarioCatalogue.Entry> checks() {
    var places = new LinkedHashMap<ScenarioCatalogue.Entry, List<String>>();
    for (OrchestratorProfile orchestrator : Orchestrators.profiles()) {
      for (ScenarioCatalogue.Entry check : Orchestrators.plugin(orchestrator).checks()) {
        places.computeIfAbsent(check, _ -> new ArrayList<>()).add(orchestrator.name());
      }
    }
    return places.keySet().stream()
        .map(check ->
            new ScenarioCatalogue.Entry(
                check.name(),
                "%s [%s]".formatted(check.description(), String.join(", ", places.get(check)))))
        .toList();
  }

  @Override
  public RunResult run(ScenarioSpec scenario, RunOptions options, Consumer<RunLogLine> log) {
    return ScenarioRunner.run(scenario, options.loggedTo(log));
  }

  @Override
  public WorldStage stage(ScenarioSpec scenario, long seed, Consumer<RunLogLine> log) {
    return WorldStage.open(scenario, RunOptions.DEFAULT.withSeed(seed).loggedTo(log), 0);
  }

  @Override
  public QuorumExperiment quorumExperiment(OrchestratorProfile orchestrator) {
    return new SubsetExperiment(ScenarioSpec.DEFAULT_SEED, orchestrator);
  }
}
