package dev.swarmsim.testkit;

import dev.swarmsim.simulator.check.CustomCheck;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.ClusterPlan;
import dev.swarmsim.simulator.scenario.NodeGroup;
import dev.swarmsim.simulator.scenario.Scenario;
import dev.swarmsim.simulator.scenario.ScenarioBuilder;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Builder for a {@link SimulatedSwarm}. Unspecified settings have Docker's defaults. */
public final class SwarmBuilder {
  private ScenarioSpec scenario;
  private RunOptions options = RunOptions.DEFAULT;
  private final List<Supplier<? extends CustomCheck>> checks = new ArrayList<>();

  SwarmBuilder(int managers, int workers) {
    if (managers < 1 || workers < 0) {
      throw new IllegalArgumentException(
          "a swarm needs 1 or more managers and 0 or more workers, but got %s and %s"
              .formatted(managers, workers));
    }
    scenario =
        ScenarioSpec.on(
                ClusterLayout.of(NodeGroup.of(managers), NodeGroup.of(workers), NodeGroup.of(0)),
                "test")
            .build();
  }

  /** Sets the seed of all random streams; the default is 42. */
  public SwarmBuilder seed(long seed) {
    return with(change -> change.seed(seed));
  }

  /** Replaces the cluster plan, for example to set zones, labels or memory. */
  public SwarmBuilder cluster(ClusterLayout cluster) {
    scenario = scenario.but().cluster(cluster).build();
    return this;
  }

  /** Like {@link #cluster(ClusterLayout)}. */
  public SwarmBuilder cluster(ClusterPlan cluster) {
    return cluster(cluster.toLayout());
  }

  /** Overrides Docker's default settings. */
  public SwarmBuilder settings(Settings settings) {
    return with(change -> change.settings(settings));
  }

  /** Changes any other part of the scenario, such as its network, disks or containers. */
  public SwarmBuilder with(UnaryOperator<ScenarioBuilder> change) {
    scenario = change.apply(Scenario.of(scenario).but()).build().toSpec();
    return this;
  }

  /**
   * Sets the run options, such as the wire, or Raft members or control loops with a planted bug.
   */
  public SwarmBuilder options(RunOptions changed) {
    options = changed;
    return this;
  }

  /** Adds a check; the factory must return a new instance on each call. */
  public SwarmBuilder checkedBy(Supplier<? extends CustomCheck> check) {
    checks.add(check);
    return this;
  }

  /** Boots the machines and forms the swarm. */
  public SimulatedSwarm start() {
    return new SimulatedSwarm(this);
  }

  /** Forms the swarm, and serves it to real clients until it is closed. */
  public ServedCluster serve() {
    return new ServedCluster(scenario, options(), false);
  }

  long seed() {
    return options.seed().orElse(scenario.seed());
  }

  ScenarioSpec scenario() {
    return scenario;
  }

  RunOptions options() {
    RunOptions checked = options;
    for (Supplier<? extends CustomCheck> check : checks) {
      checked = checked.checkedBy(check);
    }
    return checked;
  }
}
