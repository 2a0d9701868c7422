package dev.swarmsim.simulator.advice.kube.advisor;

import static dev.swarmsim.simulator.advice.kube.advisor.Questions.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeRehearsal;
import dev.swarmsim.simulator.advice.kube.rehearsal.TestClusters;
import dev.swarmsim.simulator.advice.rehearsal.RehearsalException;
import dev.swarmsim.simulator.advice.swarm.rehearsal.TestSwarms;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EtcdRecoveryTest {
  private static final String WEB = TestClusters.deployment("web", 2, "100m", "");

  private static Advice recover(ScenarioSpec cluster, String... lost) {
    return new KubeAdvisor()
        .recover(TestClusters.open(cluster), List.of(lost), Optional.empty(), OptionalInt.of(1));
  }

  private static List<Object> ofWays(Advice advice, String field) {
    return ((List<?>) advice.data().get("ways"))
        .stream().<Object>map(way -> ((Map<?, ?>) way).get(field)).toList();
  }

  @Test
  void everyWayWorksAndTheOtherSurvivorJoinsAgain() {
    Advice advice = recover(TestClusters.cluster(WEB, 5), "cp1", "cp2", "cp3");

    assertEquals(Tone.WARNING, advice.tone());
    assertEquals(List.of("restart", "force-new-cluster", "restore"), ofWays(advice, "name"));
    assertEquals(List.of(true, true, true), ofWays(advice, "works"));
    assertEquals(List.of("cp4", "cp5"), ofWays(advice, "managersAfter").getLast());
    assertSays("assume kubeadm's layout", advice);
    assertEquals(
        Optional.empty(),
        ScenarioRunner.run(advice.run().orElseThrow(), RunOptions.DEFAULT).failure());
  }

  @Test
  void survivorThatWasBehindLosesAWrite() {
    ScenarioSpec cluster =
        TestSwarms.read(
            """
            scenario: 1
            name: behind
            cluster: {orchestrator: kubernetes, control-planes: 3, workers: 1}
            steps:
              - {at: 5s, isolate: cp3}
              - {at: 6s, on: cp1, kubectl: create configmap late}
              - {at: 7s, crash: [cp1, cp2]}
              - {at: 8s, heal: all}
            """);

    Advice advice = recover(cluster);

    assertEquals(List.of(), ofWays(advice, "losses").getFirst());
    assertTrue(ofWays(advice, "losses").get(1).toString().contains("configmap late was created"));
  }

  @Test
  void workloadThatOnlyALostMachineCanRunIsNamed() {
    String pinned =
        TestClusters.deployment(
            "pinned",
            1,
            "100m",
            ", nodeSelector: {kubernetes.io/hostname: cp2}, tolerations: [{operator: Exists}]");

    Advice advice = recover(TestClusters.cluster(pinned, 3), "cp2", "cp3");

    assertTrue(
        ofWays(advice, "losses").get(1).toString().contains("default/pinned"),
        advice.data()::toString);
  }

  @ParameterizedTest
  @CsvSource({
    "1, cp1, ''",
    "3, cp1, cp2 cp3",
    "3, cp2, cp1 cp3",
    "3, cp2, cp3",
    "5, cp2, cp1 cp3 cp4"
  })
  void mistypedDataDirectoryIsRepairedBeforeAnythingElse(int size, String mistyped, String lost) {
    Advice advice =
        recover(
            withWrongDirectory(size, mistyped), lost.isEmpty() ? new String[0] : lost.split(" "));

    assertEquals(Tone.WARNING, advice.tone());
    assertEquals(false, advice.data().get("quorum"));
    assertEquals(List.of(), ofWays(advice, "name"));
    assertSays("delete nothing", advice);
    assertSays(mistyped + ":/var/lib/etcd", advice);
  }

  @Test
  void mistypedDataDirectoryOfAMinorityIsNamed() {
    Advice advice = recover(withWrongDirectory(3, "cp2"));

    assertEquals(Tone.GOOD, advice.tone());
    assertSays("etcd on cp2 was started without data", advice);
  }

  @Test
  void mistypedDataDirectoryOfALostMachineDoesNotStopTheRecovery() {
    Advice advice = recover(withWrongDirectory(3, "cp2"), "cp2", "cp3");

    assertEquals(true, ofWays(advice, "works").get(1));
  }

  @Test
  void emptyClusterIsNeverRestoredAlthoughItsMachineIsLost() {
    Advice advice =
        recover(
            TestSwarms.read(
                """
                scenario: 1
                name: typo
                cluster: {orchestrator: kubernetes, control-planes: 3, workers: 1}
                steps:
                  - {at: 10s, crash: cp1}
                  - {at: 15s, on: cp3, kubectl: create configmap late}
                  - {at: 20s, replace: cp2}
                  - {at: 21s, on: cp3, etcd: "--data-dir /typo --initial-cluster-state new --initial-cluster cp3=https://cp3:2380"}
                  - {at: 30s, restart: cp1}
                  - {at: 60s, explain: etcd}
                """),
            "cp3");

    assertEquals(List.of(), ofWays(advice, "name"));
    assertSays("the latest in cp3:/var/lib/etcd", advice);
  }

  private static ScenarioSpec withWrongDirectory(int size, String machine) {
    return TestSwarms.read(
        """
        scenario: 1
        name: typo
        cluster: {orchestrator: kubernetes, control-planes: %d, workers: 1}
        steps:
          - {at: 5s, on: %s, etcd: --data-dir /typo}
        """
            .formatted(size, machine));
  }

  @Test
  void managedControlPlaneIsDeclined() {
    KubeRehearsal copy =
        Questions.copy(
            WEB,
            objects ->
                objects.put(
                    ApiKind.NODE,
                    objects.get(ApiKind.NODE).stream()
                        .filter(node -> !node.name().equals("cp1"))
                        .toList()));

    var declined =
        assertThrows(
            RehearsalException.class,
            () -> new KubeAdvisor().recover(copy, List.of(), Optional.empty(), OptionalInt.of(1)));

    assertTrue(declined.getMessage().contains("only the provider can restore it"));
  }
}
