package dev.swarmsim.simulator.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.report.DiagramRecorder;
import dev.swarmsim.simulator.run.Orchestrators;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A swarm's run, repeated on Kubernetes. */
class TwinTest {

  private static final long SEED = Long.getLong("swarmsim.seed", 42);
  private static final long SECOND = 1_000_000_000L;

  private record Played(SwarmInput input, RunResult result) {}

  private static Played play(String text) throws ScenarioException {
    ScenarioSpec scenario =
        Orchestrators.parser().read("test", "scenario: 1\nname: test\nseed: " + SEED + "\n" + text);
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
        .filter(span -> span.subject().equals(subject))
        .map(PhaseSpan::phase)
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
      var unused = twin.comparison();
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

  @Test
  void longSkipIsRejectedImmediately() {
    var rejected =
        assertThrows(
            IllegalArgumentException.class,
            () -> compare("cluster: {managers: 1}\nsteps: [{at: 10s, skip: 30d}]\n"));

    assertTrue(rejected.getMessage().contains("longer than an hour"), rejected.getMessage());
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
