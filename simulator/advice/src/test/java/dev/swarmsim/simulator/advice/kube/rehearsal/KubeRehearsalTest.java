package dev.swarmsim.simulator.advice.kube.rehearsal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.kube.imported.ClusterFile;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.runner.meter.Period;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class KubeRehearsalTest {
  private static final KubeWorkload WEB = new KubeWorkload("Deployment", "default", "web");

  private static String nodeOfWeb(KubeRehearsal run) {
    return Pods.node(run.state().ready(WEB).getFirst());
  }

  @Test
  void drainOfTheOnlyReplicaHasAGapAndRepeatsWithTheSameTrace() {
    KubeRehearsal run =
        TestClusters.open(TestClusters.cluster(TestClusters.deployment("web", 1, "100m", "")));
    WorkloadWatch watch = run.watch();
    assertTrue(run.drain(nodeOfWeb(run)).finished());
    assertEquals(List.of(1, 0, 1), watch.impact(WEB).levels().stream().map(Period::value).toList());
    assertEquals(
        run.traceHash(), ScenarioRunner.run(run.scenario(), RunOptions.DEFAULT).traceHash());
  }

  @Test
  void blockedDrainNamesItsBudget() {
    KubeRehearsal run =
        TestClusters.open(
            TestClusters.imported(
                    TestClusters.deployment("web", 1, "100m", "") + TestClusters.budget("web", 1),
                    _ -> {})
                .spec("copy"));
    assertEquals(
        List.of("the budget default/web needs 1 healthy pod and has 1"),
        blockers(run, nodeOfWeb(run)));
  }

  @Test
  void crashSettlesOnlyAfterTheEvictionOfItsPods() {
    KubeRehearsal run =
        TestClusters.open(TestClusters.cluster(TestClusters.deployment("web", 1, "100m", "")));
    WorkloadWatch watch = run.watch();
    run.crash(List.of(nodeOfWeb(run)));
    run.settle();
    assertEquals(1, watch.impact(WEB).after());
    // A lease is up to 10 s old, 50 s of grace follow, and pods tolerate 300 s.
    assertEquals(352.0, (double) Prose.seconds(watch.impact(WEB).gapNanos()), 13.0);
  }

  @Test
  void expiryOfEventsIsNoWriteOfTheUser() {
    KubeRehearsal run =
        TestClusters.open(TestClusters.cluster(TestClusters.deployment("web", 1, "100m", "")));
    WorkloadWatch watch = run.watch();
    run.skipOrPass(TimeUnit.MINUTES.toNanos(70));
    assertEquals(List.of(), watch.writes());
  }

  private static List<String> blockers(KubeRehearsal run, String node) {
    assertFalse(run.drain(node).finished());
    return NodeDrain.evictable(run.state(), node).stream()
        .map(pod -> NodeDrain.blocker(run.state(), pod).reason().text())
        .toList();
  }

  @Test
  void copyOfASimulatedClusterGivesOutNoImportedUid() {
    ClusterFile file = TestClusters.imported(TestClusters.deployment("web", 9, "10m", ""), _ -> {});
    KubeRehearsal run = TestClusters.open(file.spec("copy"));
    run.type(List.of("create", "deployment", "new", "--image=app", "--replicas=100"));
    run.settle();
    List<Tree> pods = run.state().ready(new KubeWorkload("Deployment", "default", "new"));
    assertEquals(100, pods.stream().filter(pod -> !file.hasUid(pod.uid())).count());
  }
}
