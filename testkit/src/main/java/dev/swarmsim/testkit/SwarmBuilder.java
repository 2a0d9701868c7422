package dev.swarmsim.testkit;

import dev.swarmsim.raft.quorum.QuorumRule;
import dev.swarmsim.simulator.check.CustomCheck;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.NodeGroup;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Settings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Builder for a {@link SimulatedSwarm}. Unspecified settings have Docker's defaults. */
public final class SwarmBuilder {
  private ScenarioSpec scenario;
  private RunOptions options = RunOptions.DEFAULT;
  private List<Expectations.NamedCheck> checksOnly = List.of();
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

  /** Overrides Docker's default settings. */
  public SwarmBuilder settings(Settings settings) {
    return with(change -> change.settings(settings));
  }

  /** Adds machines outside the swarm, named n1, n2, ..., which can join it later. */
  public SwarmBuilder spare(int count) {
    return cluster(scenario.cluster().withSpares(NodeGroup.of(count)));
  }

  /**
   * Sets how many managers form a quorum. An unsafe rule such as {@link QuorumRule#HALF} shows
   * whether a test notices a split brain. The built-in checks would fail before it, at the first
   * commit, so {@link #start} then runs only monotonic-state.
   */
  public SwarmBuilder quorumRule(QuorumRule rule) {
    Settings old = scenario.settings();
    checksOnly = List.of(new Expectations.NamedCheck("monotonic-state", 0));
    return settings(
        new Settings(
            old.raft().withQuorumRule(rule),
            old.snapshotEvery(),
            old.heartbeatNanos(),
            old.taskHistory()));
  }

  /** Changes any other part of the scenario, such as its network, disks or containers. */
  public SwarmBuilder with(UnaryOperator<ScenarioSpec.Builder> change) {
    scenario = change.apply(scenario.but()).build();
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

  ScenarioSpec scenario() {
    return scenario;
  }

  /** Returns the scenario of a stepped cluster, whose expectations name its built-in checks. */
  ScenarioSpec stepped(OrchestratorProfile orchestrator) {
    var files =
        new ScenarioFiles(
            scenario.files().inline(),
            scenario.files().directory().or(() -> Optional.of(Path.of("").toAbsolutePath())));
    boolean safe = scenario.settings().raft().quorumRule().equals(QuorumRule.MAJORITY);
    return scenario
        .runBy(orchestrator)
        .but()
        .files(files)
        .expect(Expectations.ofChecks(safe ? List.of() : checksOnly))
        .build();
  }

  RunOptions options() {
    RunOptions checked = options;
    for (Supplier<? extends CustomCheck> check : checks) {
      checked = checked.checkedBy(check);
    }
    return checked;
  }
}
