package dev.swarmsim.simulator.scenario.read;

import static dev.swarmsim.simulator.scenario.ScenarioTexts.read;
import static dev.swarmsim.simulator.scenario.ScenarioTexts.withLines;
import static dev.swarmsim.simulator.scenario.ScenarioTexts.withSteps;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.raft.quorum.QuorumRule;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Action.Direction;
import dev.swarmsim.simulator.scenario.Behaviour;
import dev.swarmsim.simulator.scenario.Claim;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.ContainerBehaviours;
import dev.swarmsim.simulator.scenario.DiskModel;
import dev.swarmsim.simulator.scenario.Distribution;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.ExpectedVerdict;
import dev.swarmsim.simulator.scenario.LinkFault;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.scenario.Problem;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.ScenarioTexts;
import dev.swarmsim.simulator.scenario.Settings;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.scenario.Target.Group;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ScenarioReaderTest {
  private static final long SECOND = 1_000_000_000L;
  private static final long MILLI = 1_000_000L;

  @Test
  void exampleOfThePageCanBeRead() throws ScenarioException {
    ScenarioSpec scenario = read(ScenarioTexts.QUORUM_LOSS);

    assertEquals("quorum-loss", scenario.name());
    assertEquals(List.of("m1", "m2", "m3", "w1", "w2", "w3", "w4"), scenario.cluster().names());
    assertEquals(7, scenario.steps().size());
    assertEquals(
        new Step(
            Optional.of("loss"),
            90 * SECOND,
            new NodeFault.Crash(new Target.Several(List.of(Group.LEADER, Group.ONE_FOLLOWER))),
            Optional.empty(),
            8),
        scenario.steps().get(2));
    assertEquals(5, scenario.expect().checks().size());
    assertEquals(
        "running(web) == 6 and leader == none", first(scenario, Claim.Form.AT).that().text());
    assertEquals(180 * SECOND, first(scenario, Claim.Form.EVENTUALLY).fromNanos());
    assertEquals(new ExpectedVerdict.Holds(), scenario.verdict());
  }

  @Test
  void utf16FileIsReadIfItHasAByteOrderMark(@TempDir Path directory)
      throws IOException, ScenarioException {
    String text = "scenario: 1\nname: one\nabout: Größe\ncluster: {managers: 1}\n";
    // With the mark \uFEFF, in the order of bytes that Windows takes.
    Path file = directory.resolve("one.yaml");
    Files.write(file, ("\uFEFF" + text).getBytes(StandardCharsets.UTF_16LE));

    assertEquals("Größe", ScenarioTexts.reader().read(file).about());
  }

  @Test
  void errorTextMayHoldColonsCommasAndApostrophes() throws ScenarioException {
    var rejected = (Action.Command) read(ScenarioTexts.QUORUM_LOSS).steps().get(3).action();

    assertEquals(
        Optional.of(
            "The swarm does not have a leader. It's possible that too few managers are online."),
        rejected.refused());
  }

  @Test
  void omittedSettingsHaveTheirDefaults() throws ScenarioException {
    ScenarioSpec scenario = read(withLines());

    assertEquals(42, scenario.seed());
    assertEquals(10 * SECOND, scenario.endsNanos());
    assertEquals(Settings.docker(), scenario.settings());
    assertEquals(NetworkModel.standard(), scenario.network());
    assertEquals(DiskModel.standard(), scenario.disk());
    assertEquals(ContainerBehaviours.standard(), scenario.containers());
    assertEquals(Expectations.none(), scenario.expect());
  }

  @Test
  void scenarioEndsTenSecondsAfterTheLastThingItMentions() throws ScenarioException {
    assertEquals(310 * SECOND, read(ScenarioTexts.QUORUM_LOSS).endsNanos());
    assertEquals(70 * SECOND, read(withSteps("{at: 30s, crash: m1, for: 30s}")).endsNanos());
    assertEquals(60 * SECOND, read(withLines("ends: 60s")).endsNanos());
  }

  @Test
  void seedCanBeGivenAsItIsPrinted() throws ScenarioException {
    assertEquals(-1L, read(withLines("seed: 0xffffffffffffffff")).seed());
    assertEquals(7L, read(withLines("seed: 7")).seed());
  }

  @Test
  void seedIsAnyNumberOf64Bits() throws ScenarioException {
    assertEquals(Long.MAX_VALUE, read(withLines("seed: 9223372036854775807")).seed());
    assertEquals(Long.MIN_VALUE, read(withLines("seed: -9223372036854775808")).seed());
    assertEquals(-1L, read(withLines("seed: 18446744073709551615")).seed());

    var refused =
        assertThrows(ScenarioException.class, () -> read(withLines("seed: 18446744073709551616")));
    assertTrue(refused.getMessage().contains("must fit into 64 bits"), refused.getMessage());
  }

  @Test
  void groupOfMachinesCanHaveSizesZonesAndLabels() throws ScenarioException {
    ScenarioSpec scenario =
        read(
            """
            scenario: 1
            name: zones
            cluster:
              managers: 1
              workers: {count: 3, cpu: 0.5, memory: 512m, zones: [a, b], labels: {disk: ssd}}
            """);

    List<NodePlan> nodes = scenario.cluster().nodes();
    assertEquals(Map.of("disk", "ssd", "zone", "a"), nodes.get(1).labels());
    assertEquals(Map.of("disk", "ssd", "zone", "b"), nodes.get(2).labels());
    assertEquals(Map.of("disk", "ssd", "zone", "a"), nodes.get(3).labels());
    assertEquals(500_000_000L, nodes.get(1).nanoCpus());
    assertEquals(512L << 20, nodes.get(1).memoryBytes());
  }

  @Test
  void spareNodesAreInNoSwarmYetAndCanJoinWithAKeptToken() throws ScenarioException {
    ScenarioSpec scenario =
        read(
            withSteps(
                "{at: 10s, on: m1, docker: swarm join-token -q worker, as: TOKEN}",
                "{at: 20s, on: n1, docker: 'swarm join --token $TOKEN m1:2377'}"));

    assertEquals(NodePlan.Part.SPARE, scenario.cluster().nodes().get(5).part());
    var join = (Action.Command) scenario.steps().get(1).action();
    assertEquals(
        "swarm join --token SWMTKN-1-$x m1:2377", join.commandWith(Map.of("TOKEN", "SWMTKN-1-$x")));
  }

  @Test
  void swarmSettingsCanBeChanged() throws ScenarioException {
    ScenarioSpec scenario =
        read(
            """
            scenario: 1
            name: settings
            cluster: {managers: 4, quorum-rule: half}
            settings: {tick: 100ms, heartbeat-ticks: 2, election-ticks: 20, pre-vote: true,
              check-quorum: false, snapshot-every: 100, entries-kept: 10, message-bytes: 1,
              dispatcher-heartbeat: 1s, task-history: 2}
            network: {delay: {min: 0.2ms, exp: 0.3ms}, wire: direct}
            disk: {sync: 1ms..5ms}
            """);

    Settings settings = scenario.settings();
    assertEquals(100 * MILLI, settings.raft().tickNanos());
    assertEquals(2, settings.raft().heartbeatTicks());
    assertEquals(20, settings.raft().electionTicks());
    assertEquals(true, settings.raft().preVote());
    assertFalse(settings.raft().checkQuorum());
    assertEquals(10, settings.raft().entriesForSlowFollowers());
    assertEquals(1, settings.raft().maxMessageBytes());
    assertEquals(QuorumRule.HALF, settings.raft().quorumRule());
    assertEquals(100, settings.snapshotEvery());
    assertEquals(SECOND, settings.heartbeatNanos());
    assertEquals(2, settings.taskHistory());
    assertEquals(
        new NetworkModel(new Distribution.Exponential(200_000, 300_000), NetworkModel.Wire.DIRECT),
        scenario.network());
    assertEquals(new Distribution.Uniform(MILLI, 5 * MILLI), scenario.disk().sync());
  }

  @Test
  void imagesAndServicesDefineContainerBehaviour() throws ScenarioException {
    ScenarioSpec scenario =
        read(
            """
            scenario: 1
            name: images
            cluster: {managers: 1}
            images:
              nginx: {pull: 2s}
              nginx:bad: {exits: {after: 3s, code: 1, chance: 0.5}}
              ghost: {missing: true}
            services:
              batch: {exits: {after: {min: 1s, exp: 5s}}}
            """);

    ContainerBehaviours containers = scenario.containers();
    assertEquals(
        new Distribution.Fixed(2 * SECOND),
        containers.of("web", "nginx:1.27@sha256:0a").image().pull());
    assertEquals(
        List.of(new Behaviour.Exit(new Distribution.Fixed(3 * SECOND), 1, 0.5, Long.MAX_VALUE)),
        containers.of("web", "docker.io/library/nginx:bad").exits());
    assertEquals(true, containers.of("web", "ghost").image().missing());
    assertEquals(
        List.of(
            new Behaviour.Exit(
                new Distribution.Exponential(SECOND, 5 * SECOND), 0, 1.0, Long.MAX_VALUE)),
        containers.of("batch", "nginx").exits());
    assertEquals(Behaviour.standard(), containers.of("web", "redis"));
  }

  @Test
  void everyActionCanBeWritten() throws ScenarioException {
    ScenarioSpec scenario =
        read(
            withSteps(
                "{at: 1s, crash: leader, for: 5s}",
                "{at: 1s, kill: w1}",
                "{at: 1s, pause: followers}",
                "{at: 1s, resume: followers}",
                "{at: 1s, replace: w2}",
                "{at: 1s, partition: [[m1, m2], [m3]]}",
                "{at: 1s, isolate: minority, one-way: out, for: 20s}",
                "{at: 1s, id: lag, delay: m1, to: [m2, m3], by: {exp: 5ms}, one-way: in}",
                "{at: 1s, slow: workers, factor: 20}",
                "{at: 1s, reset: m1, to: workers}",
                "{at: 2s, heal: lag}",
                "{at: 2s, heal: all}"));

    List<Action> actions = scenario.steps().stream().map(Step::action).toList();
    assertEquals(
        List.of(
            new NodeFault.Crash(Group.LEADER),
            new NodeFault.Kill(new Target.Node("w1")),
            new NodeFault.Pause(Group.FOLLOWERS),
            new NodeFault.Resume(Group.FOLLOWERS),
            new NodeFault.Replace(new Target.Node("w2")),
            new LinkFault.Partition(List.of(several("m1", "m2"), several("m3"))),
            new LinkFault.Isolate(Group.MINORITY, Direction.OUT),
            new LinkFault.Delay(
                new Target.Node("m1"),
                Optional.of(several("m2", "m3")),
                new Distribution.Exponential(0, 5 * MILLI),
                Direction.IN),
            new NodeFault.Slow(Group.WORKERS, 20.0),
            new LinkFault.Reset(new Target.Node("m1"), Optional.of(Group.WORKERS)),
            new LinkFault.Heal(Optional.of("lag")),
            new LinkFault.Heal(Optional.empty())),
        actions);
    assertEquals(Optional.of(5 * SECOND), scenario.steps().get(0).forNanos());
  }

  @Test
  void manualStepRunsNow() throws ScenarioException {
    ClusterLayout cluster = read(withSteps("{at: 1s, crash: m1}")).cluster();

    for (String key : List.of("at", "when")) {
      String text = "{crash: leader, " + key + ": 5s}";
      var error =
          assertThrows(
              ScenarioException.class,
              () -> ScenarioTexts.reader().step(cluster, text, "by-hand", 0));

      assertEquals(
          List.of("an interactive step runs immediately; leave out \"" + key + "\""),
          error.problems().stream().map(Problem::message).toList());
    }
  }

  @Test
  void faultMayNameAServiceThatOnlyAStackOrASeedCreates() throws ScenarioException {
    String stack = "{at: 1s, on: m1, docker: stack deploy -c shop.yml shop}";
    String swarm = "swarm: {from: [crash], during: 10s..60s, commands: [create]}\n";

    assertEquals(2, read(withSteps(stack, "{at: 9s, die: shop_web.1}")).steps().size());
    assertEquals(1, read(withSteps("{at: 9s, hang: s1}") + swarm).steps().size());
  }

  @Test
  void rareVariationWithMoreManagersThanTheClusterIsRefused() {
    String random =
        "random: {from: [crash], during: 1s..9s, vary: {managers: {any: [1, 2, 3, 3, 3, 5]}}}";

    var error = assertThrows(ScenarioException.class, () -> read(withLines(random)));

    assertEquals(
        List.of("vary: managers must be a whole number from 1 to 3, not \"5\""),
        error.problems().stream().map(Problem::message).toList());
  }

  @Test
  void everyExampleOfTheCatalogueCanBeRead() throws ScenarioException {
    String web = "{at: 0s, on: m1, docker: service create --name web nginx}";
    for (ScenarioCatalogue.ActionEntry entry : ScenarioCatalogue.actions()) {
      String text =
          withSteps(web, entry.example())
                  .replace("managers: 3, workers: 2", "managers: 4, workers: 4")
              + "network: {model: datagram}\n";
      if (entry.name().matches("kube.*|etcd.*")) {
        text = withSteps(web, entry.example()).replace("spare: 1", "orchestrator: kubernetes");
      }

      assertEquals(2, read(text).steps().size(), entry.example());
    }
  }

  @Test
  void expectationsMayReferToStepsByTheirId() throws ScenarioException {
    ScenarioSpec scenario =
        read(
            withSteps("{at: 30s, id: loss, crash: leader}", "{at: 60s, id: back, restart: all}")
                + """
                expect:
                  always:
                    - one-leader-per-term
                    - {that: up(workers) == 2, from: loss, to: back}
                  never:
                    - {that: leaders > 2}
                  at:
                    - {time: back, that: term >= 1}
                  eventually:
                    - {after: loss, within: 20s, that: leader exists}
                """);

    assertEquals(30 * SECOND, first(scenario, Claim.Form.ALWAYS).fromNanos());
    assertEquals(60 * SECOND, first(scenario, Claim.Form.ALWAYS).toNanos());
    assertEquals(Long.MAX_VALUE, first(scenario, Claim.Form.NEVER).toNanos());
    assertEquals(60 * SECOND, first(scenario, Claim.Form.AT).fromNanos());
    assertEquals(30 * SECOND, first(scenario, Claim.Form.EVENTUALLY).fromNanos());
  }

  @Test
  void scenarioMayExpectThatARuleBreaks() throws ScenarioException {
    ScenarioSpec scenario =
        read(
            withLines(
                "expect: {always: [one-leader-per-term]}",
                "verdict: {breaks: one-leader-per-term}"));

    assertEquals(new ExpectedVerdict.Breaks("one-leader-per-term"), scenario.verdict());
  }

  private static Target several(String... names) {
    return new Target.Several(List.of(names).stream().<Target>map(Target.Node::new).toList());
  }

  private static Claim first(ScenarioSpec scenario, Claim.Form form) {
    return scenario.expect().claims().stream()
        .filter(one -> one.form() == form)
        .findFirst()
        .orElseThrow();
  }
}
