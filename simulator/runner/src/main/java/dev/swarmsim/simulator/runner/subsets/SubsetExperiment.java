package dev.swarmsim.simulator.runner.subsets;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.NodeGroup;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Crashes each subset of managers in a fresh cluster, allows two minutes of virtual time for
 * elections, then attempts a write on a surviving manager.
 */
public final class SubsetExperiment implements QuorumExperiment {
  private static final long ELECTIONS_NANOS = TimeUnit.MINUTES.toNanos(2);
  private static final long WRITE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final long seed;
  private final OrchestratorProfile orchestrator;

  private final String write;

  /**
   * Creates an experiment that uses the same seed for every cluster. The write creates a service,
   * or on Kubernetes a config map.
   */
  public SubsetExperiment(long seed, OrchestratorProfile orchestrator) {
    this.seed = seed;
    this.orchestrator = orchestrator;
    this.write =
        orchestrator.has(Capability.KUBERNETES_API)
            ? "create configmap note"
            : "service create --detach --name web --replicas 0 nginx";
  }

  @Override
  public List<Outcome> run(int managers) {
    if (managers < 1 || managers > 9) {
      throw new IllegalArgumentException(
          "the number of managers must be from 1 to 9, not " + managers);
    }
    ScenarioSpec scenario = managersOnly(managers).runBy(orchestrator);
    var outcomes = new ArrayList<Outcome>();
    for (int subset = 0; subset < 1 << managers; subset++) {
      outcomes.add(crash(scenario, managers, subset));
    }
    return List.copyOf(outcomes);
  }

  private Outcome crash(ScenarioSpec scenario, int managers, int subset) {
    var crashed = new ArrayList<String>();
    var alive = new ArrayList<String>();
    for (int i = 0; i < managers; i++) {
      ((subset >> i & 1) == 1 ? crashed : alive).add(orchestrator.nodeName("m" + (i + 1)));
    }
    if (alive.isEmpty()) {
      return new Outcome(crashed, false);
    }
    WorldStage stage = WorldStage.open(scenario, RunOptions.DEFAULT.withSeed(seed), 0);
    stage.crash(crashed);
    stage.runFor(ELECTIONS_NANOS);
    WorldStage.Printed printed =
        stage.commands().run(orchestrator.client(), alive.getFirst(), write, WRITE_TIMEOUT_NANOS);
    return new Outcome(crashed, printed.exitCode() == 0);
  }

  private static ScenarioSpec managersOnly(int managers) {
    return ScenarioSpec.on(
            ClusterLayout.of(NodeGroup.of(managers), NodeGroup.of(0), NodeGroup.of(0)), "subsets")
        .network(new NetworkModel(NetworkModel.standard().delay(), NetworkModel.Wire.DIRECT))
        .build();
  }
}
