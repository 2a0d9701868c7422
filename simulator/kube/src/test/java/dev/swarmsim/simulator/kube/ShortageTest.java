package dev.swarmsim.simulator.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Memory that runs out on a node, and space that runs out in etcd. */
class ShortageTest {
  private static void assertHolds(String scenario) throws ScenarioException {
    ScenarioSpec spec = KubeRun.READER.read("test", "scenario: 1\nname: test\n" + scenario);
    KubeRun run = KubeRun.of(spec, RunOptions.DEFAULT.withSeed(Long.getLong("swarmsim.seed", 42)));
    assertEquals(List.of(), run.failures());
  }

  @Test
  @Tag("slow")
  void loadOfAWorkloadMovesToTheOtherPodsAfterAnEviction() throws ScenarioException {
    assertHolds(
        """
        cluster: {orchestrator: kubernetes, managers: 1, workers: {count: 2, memory: 1g}}
        steps:
          - {at: 5s, kubectl: create deployment web --image nginx --replicas 2}
          - {at: 10s, kubectl: annotate deployment web swarmsim.dev/memory-load=1200Mi}
          - {at: 40s, shrink: w1, memory: 650m}
          - {at: 90s, explain: web, shows: [w1 ran out of memory, w2 ran out of memory]}
        expect:
          at:
            - {time: 39s, that: "running(web on w1) == 1 and running(web on w2) == 1"}
            - {time: 90s, that: "running(web) == 0"}
        """);
  }

  @Test
  void kernelKillsThePodWithoutRequestsIfMemoryRunsOutBetweenTwoMeasurements()
      throws ScenarioException {
    assertHolds(
        """
        cluster: {orchestrator: kubernetes, managers: 1, workers: {count: 1, memory: 2g}}
        services:
          large: {memory: {starts: 900m}}
          small: {memory: {starts: 300m}}
        files:
          large.yaml: |
            {apiVersion: v1, kind: Pod, metadata: {name: large}, spec: {containers: [
              {name: app, image: nginx, resources: {limits: {cpu: 1, memory: 1Gi}}}]}}
        steps:
          - {at: 5s, kubectl: apply -f large.yaml}
          - {at: 5s, kubectl: run small --image nginx --restart Never}
          - {at: 25s, shrink: w1, memory: 1100m}
          - {at: 27s, kubectl: get pod small, shows: OOMKilled}
        expect:
          always:
            - {from: 10s, to: 60s, that: "running(large) == 1"}
        """);
  }

  @Test
  void alarmOfOneMemberHoldsForAllAndOutlastsItsQuotaAndSnapshots() throws ScenarioException {
    assertHolds(
        """
        cluster: {orchestrator: kubernetes, managers: 3, workers: 1}
        settings: {snapshot-every: 20}
        steps:
          - {at: 5s, crash: cp3, for: 100s}
          - {at: 60s, etcd-quota: 4k, on: cp2, for: 30s}
          - {at: 110s, crash: [cp1, cp2], for: 5s}
          - {at: 130s, on: cp3, kubectl: create configmap a, exit: 1, shows: database space exceeded}
          - {at: 131s, etcdctl: disarm, on: cp3}
          - {at: 132s, on: cp2, kubectl: create configmap a}
        """);
  }
}
