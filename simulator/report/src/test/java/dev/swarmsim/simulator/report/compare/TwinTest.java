package dev.swarmsim.simulator.report.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.report.DiagramRecorder;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A swarm's run, repeated on Kubernetes. */
class TwinTest {

  private static final long SEED = Long.getLong("swarmsim.seed", 42);
  private static final long SECOND = 1_000_000_000L;

  private record Played(SwarmInput input, RunResult result) {}

  private static Played play(String text) throws ScenarioException {
    ScenarioSpec scenario =
        ScenarioRunner.reader()
            .read("test", "scenario: 1\nname: test\nseed: " + SEED + "\n" + text);
    var recorder = new DiagramRecorder(0);
    SwarmInput input = SwarmInput.ofRun(scenario, recorder);
    RunResult result =
        ScenarioRunner.run(scenario, RunOptions.DEFAULT.watchedBy(recorder).watchedBy(input));
    assertEquals(ScenarioRunner.run(scenario, RunOptions.DEFAULT).traceHash(), result.traceHash());
    return new Played(input, result);
  }

  private static KubernetesComparison compare(String text) throws ScenarioException {
    Played played = play(text);
    return new Twin(played.input()).finish(played.result().virtualNanos(), () -> false);
  }

  private static void assertSeconds(int min, int max, Outages.Figure figure) {
    assertTrue(
        !figure.open() && figure.amount() >= min * SECOND && figure.amount() <= max * SECOND,
        figure::toString);
  }

  private static List<KubernetesPhase> phases(KubernetesComparison comparison, String subject) {
    return comparison.spans().stream()
        .filter(span -> span.value().subject().equals(subject))
        .map(span -> span.value().phase())
        .toList();
  }

  private static final String WORKER_LOST =
      """
      cluster: {managers: 1, workers: 2}
      steps:
        - {at: 10s, on: m1, docker: service create --name Shop_web --replicas 4 -p 80:80 --constraint node.role==worker nginx}
        - {at: 30s, crash: w1}
      ends: 70s
      """;

  @Test
  void lostWorkerCostsSwarmSecondsAndKubernetesMinutes() throws ScenarioException {
    KubernetesComparison comparison = compare(WORKER_LOST);

    assertSeconds(14, 25, comparison.swarm().shortOfReplicas());
    assertSeconds(340, 356, comparison.kubernetes().shortOfReplicas());
    // Half of the requests fail until the node is NotReady, after 40 to 55 s.
    long failed = comparison.kubernetes().failedRequests().orElseThrow().amount();
    assertTrue(failed >= 20 && failed <= 28, failed + " requests");
    assertEquals(
        List.of(KubernetesPhase.UNNOTICED, KubernetesPhase.NOT_READY, KubernetesPhase.EVICTED),
        phases(comparison, "node/w1"));
    assertEquals(List.of(), comparison.untranslated());
  }

  @Test
  void resultDoesNotDependOnHowOftenTheTwinIsAsked() throws ScenarioException {
    Played played = play(WORKER_LOST);
    var twin = new Twin(played.input());
    for (long nanos = 0; nanos < 60 * SECOND; nanos += 777_777_777) {
      twin.runTo(nanos);
      var _ = twin.comparison();
    }

    assertEquals(
        compare(WORKER_LOST).spans(),
        twin.finish(played.result().virtualNanos(), () -> false).spans());
  }

  @Test
  void leaderMeansTheLeaderOfEach() throws ScenarioException {
    KubernetesComparison comparison =
        compare(
            """
            cluster: {managers: 3}
            steps:
              - {at: 20s, crash: leader, for: 30s}
              - {at: 80s, crash: leader, for: 30s}
            """);

    assertSeconds(18, 80, comparison.swarm().withoutWrites());
    assertSeconds(1, 8, comparison.kubernetes().withoutWrites());
    assertEquals(
        2,
        phases(comparison, "control-plane").stream()
            .filter(KubernetesPhase.ETCD_ELECTION::equals)
            .count());
  }

  @Test
  void outageThatNeverEndsIsCountedToTheSameTimeOnBoth() throws ScenarioException {
    KubernetesComparison comparison =
        compare("cluster: {managers: 3}\nsteps: [{at: 20s, crash: [m2, m3]}]\nends: 50s\n");

    assertTrue(comparison.swarm().withoutWrites().open());
    assertEquals(comparison.swarm().withoutWrites(), comparison.kubernetes().withoutWrites());
  }

  @Test
  void rollbackBySwarmItselfIsNotRepeated() throws ScenarioException {
    KubernetesComparison comparison =
        compare(
            """
            cluster: {managers: 1, workers: 1}
            images:
              shop:2: {missing: true}
            steps:
              - {at: 10s, on: m1, docker: service create --name web --replicas 3 --update-failure-action rollback shop:1}
              - {at: 30s, on: m1, docker: service update --detach --image shop:2 web}
              - {at: 70s, on: m1, docker: service scale --detach web=4}
            """);

    assertFalse(comparison.swarm().shortOfReplicas().open());
    assertEquals(KubernetesPhase.ROLLOUT_TIMED_OUT, phases(comparison, "rollout/web").getLast());
    assertEquals(
        List.of("web runs without: the rollback after a failed update"), comparison.untranslated());
  }

  @Test
  void labelsAndConstraintsPlaceThePods() throws ScenarioException {
    KubernetesComparison comparison =
        compare(
            """
            cluster: {managers: 1, workers: 1}
            steps:
              - {at: 10s, on: m1, docker: service create --detach --name db --constraint node.labels.disk==ssd redis}
              - {at: 20s, on: m1, docker: node update --label-add disk=ssd w1}
              - {at: 30s, die: db.1}
            """);

    assertEquals(List.of(KubernetesPhase.PENDING), phases(comparison, "scheduling/db"));
    assertEquals(List.of(KubernetesPhase.RESTARTED), phases(comparison, "pod/db"));
  }

  @Test
  void whatKubernetesWouldRejectIsTranslatedToWhatItAccepts() throws ScenarioException {
    KubernetesComparison comparison =
        compare(
            """
            cluster: {managers: 1, workers: 1}
            steps:
              - {at: 5s, on: m1, docker: node update --label-add "a/b/c=x" --label-add "room=Hall A" w1}
              - {at: 10s, on: m1, docker: service create --name a --constraint "node.labels.room==hall a" redis}
              - {at: 10s, on: m1, docker: service create --name b --update-delay 15m --reserve-memory 200m --limit-memory 100m redis}
            """);

    assertEquals(
        List.of("b runs without: the part of a reservation that exceeds its limit"),
        comparison.untranslated());
    assertEquals(List.of(), phases(comparison, "scheduling/a"));
  }

  @Test
  void whatHasNoCounterpartIsNamed() throws ScenarioException {
    KubernetesComparison comparison =
        compare(
            """
            cluster: {managers: 1, workers: 2}
            steps:
              - {at: 10s, on: m1, docker: "service create --detach --name db --mount src=data,dst=/data redis"}
              - {at: 11s, on: m1, docker: service create --detach --name once --mode global-job alpine true}
              - {at: 12s, on: m1, docker: node promote w1}
              - {at: 20s, on: w2, docker: swarm leave}
            """);

    assertEquals(
        List.of(
            "db runs without: mounts",
            "once is left out: Kubernetes has no global jobs",
            "w1 changes its role, but Kubernetes keeps its control planes",
            "docker swarm leave is not repeated"),
        comparison.untranslated());
  }

  /** Returns the machines that are off on Kubernetes, and those that the swarm's timeline names. */
  private static List<List<String>> lost(KubernetesComparison comparison) {
    return List.of(
        comparison.spans().stream()
            .filter(span -> span.value().phase() == KubernetesPhase.UNNOTICED)
            .map(span -> span.value().subject().replace("node/", ""))
            .distinct()
            .sorted()
            .toList(),
        comparison.rows().stream()
            .filter(row -> row.text().endsWith(" loses power"))
            .map(row -> ServiceManifest.nodeName(row.text().replaceFirst("[ ,].*", "")))
            .sorted()
            .toList());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"label zone=b", "workers", "a-live-worker", "[a-live-worker, one]", "minority"})
  void labelsRolesAndRandomChoicesHitTheSameMachines(String target) throws ScenarioException {
    KubernetesComparison comparison =
        compare(
            """
            cluster: {managers: 3, workers: {count: 4, zones: [a, b]}, spare: 2}
            steps: [{at: 20s, crash: %s, for: 10s}]
            """
                .formatted(target));

    List<List<String>> lost = lost(comparison);
    assertFalse(lost.get(1).isEmpty());
    assertEquals(lost.get(1), lost.get(0));
    assertEquals(List.of(), comparison.missed());
  }

  @Test
  void leaderAndLabelCanBeMixed() throws ScenarioException {
    KubernetesComparison comparison =
        compare(
            """
            cluster: {managers: 3, workers: {count: 2, zones: [a, b]}}
            steps:
              - {at: 11s, crash: m1, for: 1s}
              - {at: 60s, crash: [leader, label zone=b], for: 10s}
            """);

    assertTrue(lost(comparison).get(0).contains("w2"), comparison.spans()::toString);
    assertTrue(
        comparison.spans().stream()
            .anyMatch(span ->
                span.value().phase() == KubernetesPhase.ETCD_ELECTION
                    && span.fromNanos() >= 60 * SECOND));
  }

  @Test
  void leaderOfASessionIsTheLeaderOfEach() throws ScenarioException {
    ScenarioSpec scenario =
        ScenarioRunner.reader()
            .read(
                "test",
                """
                scenario: 1
                name: test
                cluster: {managers: 3}
                steps: [{at: 0s, crash: leader, for: 30s}]
                """);
    WorldStage stage = WorldStage.open(scenario, RunOptions.DEFAULT.withSeed(SEED), 0);
    var recorder = new DiagramRecorder(stage.beganNanos());
    stage.watchedBy(recorder);
    var twin = new Twin(SwarmInput.attach(scenario, stage, recorder));
    for (int crash = 0; crash < 4; crash++) {
      stage.runTo(stage.nowNanos() + 60 * SECOND);
      assertEquals(Optional.empty(), stage.act(scenario.steps().getFirst().at(stage.nowNanos())));
    }
    stage.runTo(stage.nowNanos() + 10 * SECOND);
    twin.runTo(stage.nowNanos());

    assertEquals(
        4,
        phases(twin.comparison(), "control-plane").stream()
            .filter(KubernetesPhase.ETCD_ELECTION::equals)
            .count());
  }

  @ParameterizedTest
  @ValueSource(ints = {80, 4789})
  void firewallClosesThePortWithTheSameJob(int port) throws ScenarioException {
    KubernetesComparison comparison =
        compare(WORKER_LOST.replace("crash: w1", "firewall: w1, for: 20s, port: " + port));

    assertEquals(List.of(), comparison.missed());
    assertTrue(comparison.swarm().failedRequests().orElseThrow().amount() > 0);
    assertTrue(comparison.kubernetes().failedRequests().orElseThrow().amount() > 0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "nfs: down|needs NFS servers",
        "firewall: w1, port: 7946|misses Kubernetes: port 7946 has no counterpart",
        "firewall: m1, port: 6443|misses Kubernetes: port 6443 has no counterpart",
        "die: once|misses Kubernetes: no container of once runs"
      })
  void faultThatMissesOneSideLeavesNoFigures(String fault, String reason) throws ScenarioException {
    KubernetesComparison comparison =
        compare(
            """
            cluster: {managers: 1, workers: 1}
            steps:
              - {at: 10s, on: m1, docker: service create --detach --name once --mode global-job alpine sleep 99}
              - {at: 20s, %s}
            """
                .formatted(fault));

    assertTrue(comparison.missed().getFirst().contains(reason), comparison.missed()::toString);
    assertFalse(comparison.phasesJson().containsKey("figures"));
    assertTrue(
        comparison.rows().stream()
            .noneMatch(
                row -> row.side() == ComparisonRow.Side.BOTH && row.timeNanos() == 20 * SECOND));
  }

  @Test
  void faultThatMissesOnlySwarmLeavesNoFigures() throws ScenarioException {
    // Kubernetes restarts a container immediately, and Swarm after the delay.
    KubernetesComparison comparison =
        compare(
            """
            cluster: {managers: 1}
            steps:
              - {at: 10s, on: m1, docker: service create --name web --restart-delay 5m nginx}
              - {at: 30s, die: web}
              - {at: 60s, die: web}
            """);

    assertTrue(comparison.missed().getFirst().contains("misses Swarm"), comparison::toString);
  }

  @Test
  void faultThatMissesBothSidesKeepsTheFigures() throws ScenarioException {
    assertTrue(
        compare(
                """
                cluster: {managers: 1, workers: 1}
                steps: [{at: 9s, crash: w1}, {at: 10s, crash: w1}]
                """)
            .phasesJson()
            .containsKey("figures"));
  }

  @Test
  void healingOfOnlyTheSwarmLeavesNoFigures() throws ScenarioException {
    assertFalse(
        compare(
                """
                cluster: {managers: 1, workers: 1}
                steps: [{at: 10s, crash: w1}]
                liveness: {heal: 20s, core: all, converge-within: 1m}
                """)
            .hasFigures());
  }

  @Test
  void longSkipPassesOnBothAndKeepsTheTimesOfItsFaults() throws ScenarioException {
    KubernetesComparison comparison =
        compare(
            WORKER_LOST.replace(
                "{at: 30s, crash: w1}\nends: 70s", "{at: 30s, skip: 2d}\n  - {at: 1d, crash: w1}"));

    assertSeconds(14, 25, comparison.swarm().shortOfReplicas());
    assertSeconds(340, 356, comparison.kubernetes().shortOfReplicas());
  }

  @Test
  @Tag("slow")
  void skipThatIsNotQuietOnKubernetesEndsAtTheLimitOfEvents() {
    var rejected =
        assertThrows(
            IllegalArgumentException.class,
            () ->
                compare(
                    """
                    cluster: {managers: 1}
                    limits: {events: 50000}
                    steps:
                      - {at: 10s, on: m1, docker: service create -d --name once --restart-condition none alpine false}
                      - {at: 20s, skip: 30d}
                    """));

    assertTrue(rejected.getMessage().contains("is not quiet"), rejected.getMessage());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "crash: w1|Kubernetes was short of replicas for longer: it spent [45]# s noticing the loss"
            + " of w1 and 30# s giving w1 time to return, while Swarm spent ## s noticing the loss"
            + " of w1 and # s in the restart delay.",
        "crash: [m1, w1]|More requests failed on Kubernetes: it lost ## by sending them to w1,"
            + " since it cannot change its routes without a quorum, while Swarm lost # by sending"
            + " them to w1, which had no power.",
        "die: Shop_web.1|Swarm was short of replicas for longer: it spent # s restarting containers"
            + " of Shop_web that had exited, while Kubernetes spent .* s restarting containers of"
            + " shop-web that had exited.",
        "explain: elections|Neither has had an outage.*"
      })
  void sentenceNamesTheCausesOfTheLargestDifference(String fault, String sentence)
      throws ScenarioException {
    String said =
        compare(WORKER_LOST.replace("crash: w1", fault)).summary().orElseThrow().sentence();

    assertTrue(said.matches(sentence.replace("#", "[0-9]")), said);
  }

  @Test
  @Tag("slow")
  void causesAddUpToTheirFigure() throws ScenarioException {
    Outages.Figure figure = compare(WORKER_LOST).kubernetes().shortOfReplicas();

    assertEquals(
        figure.amount(), figure.portions().stream().mapToLong(Outages.Portion::amount).sum());
  }

  @Test
  void serviceThatNeverStartsIsShortAfterAMinute() throws ScenarioException {
    KubernetesComparison comparison =
        compare(
            """
            cluster: {managers: 1}
            images: {"shop:1": {missing: true}}
            steps: [{at: 10s, docker: service create -d --name web shop:1}]
            ends: 100s
            """);

    for (Outages side : List.of(comparison.swarm(), comparison.kubernetes())) {
      assertTrue(side.shortOfReplicas().open());
      assertEquals(30.0 * SECOND, (double) side.shortOfReplicas().amount(), (double) SECOND);
    }
  }

  @Test
  void portInHostModeHasVisitorsOnBoth() throws ScenarioException {
    KubernetesComparison comparison =
        compare(
            """
            cluster: {managers: 1, workers: 1}
            steps:
              - {at: 10s, docker: "service create -d --name web --mode global -p mode=host,published=80,target=80 nginx"}
              - {at: 30s, hang: web, for: 20s}
            """);

    assertEquals(20, comparison.swarm().failedRequests().orElseThrow().amount());
    assertEquals(20, comparison.kubernetes().failedRequests().orElseThrow().amount());
  }

  @Test
  void settingsOfTheSwarmAreListed() throws ScenarioException {
    assertEquals(
        List.of(
            "the scenario's \"settings\" apply only to Swarm",
            "docker swarm update is not repeated"),
        compare(
                """
                cluster: {managers: 1}
                settings: {election-ticks: 3}
                steps: [{at: 10s, on: m1, docker: swarm update --task-history-limit 1}]
                """)
            .untranslated());
  }

  @Test
  void commandThatSwarmRejectsIsShownAndNotRepeated() throws ScenarioException {
    KubernetesComparison comparison =
        compare(
            """
            cluster: {managers: 1}
            steps: [{at: 10s, on: m1, docker: service rm web, exit: 1}]
            """);

    assertEquals(
        List.of("docker service rm fails"),
        comparison.rows().stream().map(ComparisonRow::text).toList());
  }
}
