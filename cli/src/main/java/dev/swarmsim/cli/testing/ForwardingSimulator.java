package dev.swarmsim.cli.testing;

import dev.swarmsim.cli.command.Simulator;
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

/** Base class for decorators that add behaviour to each run of a {@link Simulator}. */
public abstract class ForwardingSimulator implements Simulator {
  private final Simulator delegate;

  public ForwardingSimulator(Simulator delegate) {
    this.delegate = delegate;
  }

  @Override
  public ScenarioReader reader() {
    return delegate.reader();
  }

  @Override
  public List<ScenarioCatalogue.Entry> checks() {
    return delegate.checks();
  }

  @Override
  public RunResult run(ScenarioSpec scenario, RunOptions options, Consumer<RunLogLine> log) {
    return delegate.run(scenario, options, log);
  }

  @Override
  public WorldStage stage(ScenarioSpec scenario, long seed, Consumer<RunLogLine> log) {
    return delegate.stage(scenario, seed, log);
  }

  @Override
  public QuorumExperiment quorumExperiment(OrchestratorProfile orchestrator) {
    return delegate.quorumExperiment(orchestrator);
  }
}
