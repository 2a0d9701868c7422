package dev.swarmsim.simulator.runner.shrink;

import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.raft.RaftConfigBuilder;
import dev.swarmsim.simulator.scenario.Behaviour;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.ClockModel;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.ContainerBehaviours;
import dev.swarmsim.simulator.scenario.DiskModel;
import dev.swarmsim.simulator.scenario.Distribution;
import dev.swarmsim.simulator.scenario.Limits;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.NodeGroup;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Settings;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Shrink pass that resets sections to their defaults, one at a time. */
final class DefaultSettings implements Pass {
  private static final Distribution A_MILLISECOND = new Distribution.Fixed(1_000_000);

  @Override
  public String name() {
    return "default settings";
  }

  @Override
  public void improve(CandidateTester tester) {
    attempt(tester, from -> from.but().containers(ContainerBehaviours.standard()).build());
    containers(tester);
    files(tester);
    attempt(tester, from -> from.but().clocks(ClockModel.EXACT).build());
    attempt(tester, from -> from.but().limits(Limits.STANDARD).build());
    attempt(tester, from -> from.but().campaignSeeds(Optional.empty()).build());
    attempt(tester, from -> from.but().swarm(Optional.empty()).build());
    attempt(tester, from -> from.but().liveness(Optional.empty()).build());
    attempt(tester, from -> withDelay(from, NetworkModel.standard().delay()));
    attempt(tester, from -> withDelay(from, A_MILLISECOND));
    attempt(tester, from -> from.but().disk(DiskModel.standard()).build());
    attempt(tester, from -> from.but().disk(new DiskModel(A_MILLISECOND)).build());
    attempt(tester, from -> from.but().cluster(plain(from.cluster())).build());
    settings(tester);
  }

  /** Tries a change if it shortens the file. */
  private static void attempt(CandidateTester tester, UnaryOperator<ScenarioSpec> change) {
    ScenarioSpec changed = change.apply(tester.best());
    int before = ScenarioWriter.write(tester.best()).length();
    if (ScenarioWriter.write(changed).length() < before) {
      tester.improve(List.of(changed));
    }
  }

  private static ScenarioSpec withDelay(ScenarioSpec from, Distribution delay) {
    return from.but().network(new NetworkModel(delay, from.network().wire())).build();
  }

  private static ClusterLayout plain(ClusterLayout cluster) {
    if (cluster.imported().isPresent()) {
      return cluster.withSpares(NodeGroup.of(0));
    }
    return ClusterLayout.of(
            NodeGroup.of(cluster.managers().count()),
            NodeGroup.of(cluster.workers().count()),
            NodeGroup.of(cluster.spares().count()))
        .runBy(cluster.orchestrator())
        .withStaticPods(cluster.staticPods());
  }

  private static void containers(CandidateTester tester) {
    ContainerBehaviours from = tester.best().containers();
    for (String image : from.images().keySet()) {
      attempt(tester, best -> containers(best, without(image, best.containers().images()), true));
    }
    for (String name : from.services().keySet()) {
      attempt(tester, best -> containers(best, without(name, best.containers().services()), false));
    }
  }

  private static ScenarioSpec containers(
      ScenarioSpec from, SortedMap<String, Behaviour> remaining, boolean images) {
    ContainerBehaviours old = from.containers();
    return from.but()
        .containers(
            images ? old.but().images(remaining).build() : old.but().services(remaining).build())
        .build();
  }

  private static void files(CandidateTester tester) {
    for (String path : tester.best().files().inline().keySet()) {
      attempt(
          tester,
          best ->
              best.but()
                  .files(
                      new ScenarioFiles(
                          without(path, best.files().inline()), best.files().directory()))
                  .build());
    }
  }

  private static <T> SortedMap<String, T> without(String key, Map<String, T> entries) {
    var remaining = new TreeMap<>(entries);
    remaining.remove(key);
    return remaining;
  }

  /** Tries all of Docker's defaults together, then individually. */
  private static void settings(CandidateTester tester) {
    Settings docker = Settings.docker();
    RaftConfig raft = docker.raft();
    attempt(tester, from -> with(from, from.settings().withoutTuning()));
    List<UnaryOperator<RaftConfigBuilder>> resets =
        List.of(
            config -> config.tickNanos(raft.tickNanos()),
            config -> config.preVote(raft.preVote()),
            config -> config.electionRules(raft.electionRules()),
            config -> config.checkQuorum(raft.checkQuorum()),
            config -> config.entriesForSlowFollowers(raft.entriesForSlowFollowers()));
    // These are Docker's values; etcd's timers return to their defaults only together.
    for (UnaryOperator<RaftConfigBuilder> reset : resets) {
      attempt(
          tester,
          from ->
              from.orchestrator().has(Capability.TIMING_SETTINGS)
                  ? with(from, reset.apply(raft(from).but()).build())
                  : from);
    }
    attempt(tester, from -> with(from, raft(from).withQuorumRule(raft.quorumRule())));
    attempt(
        tester,
        from ->
            with(
                from,
                new Settings(
                    raft(from),
                    docker.snapshotEvery(),
                    docker.heartbeatNanos(),
                    docker.taskHistory())));
  }

  private static RaftConfig raft(ScenarioSpec from) {
    return from.settings().raft();
  }

  private static ScenarioSpec with(ScenarioSpec from, RaftConfig raft) {
    Settings old = from.settings();
    return with(
        from, new Settings(raft, old.snapshotEvery(), old.heartbeatNanos(), old.taskHistory()));
  }

  private static ScenarioSpec with(ScenarioSpec from, Settings settings) {
    return from.but().settings(settings).build();
  }
}
