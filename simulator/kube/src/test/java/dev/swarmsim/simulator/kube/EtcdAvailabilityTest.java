package dev.swarmsim.simulator.kube;

import static dev.swarmsim.simulator.kube.EtcdMembersTest.ONE;
import static dev.swarmsim.simulator.kube.EtcdMembersTest.THREE;
import static dev.swarmsim.simulator.kube.EtcdMembersTest.passes;

import dev.swarmsim.simulator.scenario.ScenarioException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who still responds while a part of the control plane is blocked. */
class EtcdAvailabilityTest {
  @Test
  void leaderWithAStalledDiskIsReplacedAndItsLastWriteSucceeds() throws ScenarioException {
    passes(
        THREE,
"""
steps:
  - {at: 20s, stall: cp1, for: 30s}
  - {at: 20s, on: cp2, kubectl: create configmap first}
  - {at: 25s, on: cp3, kubectl: create configmap second}
expect:
  at: [{time: 20.5s, that: leader == cp1 and not writable}]
  always: [{from: 22.2s, to: 60s, that: leader != cp1 and writable}]
""");
  }

  /** Followers that sync as long as their leader count no ticks meanwhile, so it stays. */
  @Test
  void equallySlowDisksLeaveTheClusterWritable() throws ScenarioException {
    passes(
        THREE,
"""
steps:
  - {at: 20s, slow-disk: [cp1, cp2, cp3], sync: 1s}
  - {at: 30s, on: cp1, kubectl: create configmap first}
  - {at: 45s, on: cp2, kubectl: create configmap second}
  - {at: 60s, on: cp3, kubectl: create configmap third}
expect:
  always: [{from: 19s, to: 70s, that: leader == cp1 and writable}]
""");
  }

  @Test
  void disksThatMakeAWriteTimeOutMakeWritableFalseBeforeIt() throws ScenarioException {
    passes(
        THREE,
"""
steps:
  - {at: 20s, slow-disk: [cp1, cp2, cp3], sync: 2s}
  - {at: 24s, on: cp1, kubectl: create configmap first, refused: request timed out}
expect:
  always: [{from: 21s, to: 60s, that: not writable}]
""");
  }

  @Test
  void patientWriteOutlastsTheTimeoutAndIsAppliedOnce() throws ScenarioException {
    passes(
        ONE,
"""
steps:
  - {at: 10s, kubectl: create deployment web --image nginx --port 80}
  - {at: 20s, stall: cp1, for: 20s}
  - at: 20s
    kubectl: >-
      --replayed=PATIENT patch deployment web --type json
      -p '[{"op": "add", "path": "/spec/template/spec/containers/0/ports/-", "value": {"containerPort": 81}}]'
  - {at: 50s, kubectl: "get deployment web -o jsonpath=<{.spec.template.spec.containers[0].ports[*].containerPort}>", shows: <80 81>}
""");
  }

  /** The server needs another 2.8 s to start, and a leader gives up after 10 s. */
  @ParameterizedTest
  @CsvSource({"100ms, 0 0", "500ms, 0 0", "2s, 0 0", "5s, 0 0", "10s, 1 1"})
  void leasesOutlastOnlyAShortAbsenceOfTheApiServer(String away, String changes)
      throws ScenarioException {
    passes(
        ONE,
"""
steps:
  - {at: 20s, kill: cp1, process: api-server, for: %s}
  - {at: 35s, kubectl: create deployment web --image nginx}
  - {at: 90s, kubectl: "get leases -n kube-system kube-scheduler kube-controller-manager -o jsonpath={.items[*].spec.leaseTransitions}", shows: %s}
expect:
  at: [{time: 90s, that: running(web) == 1}]
"""
            .formatted(away, changes));
  }

  /** As on etcd 3.5.30. The slow disk stretches the defragmentation to 1.5 s. */
  @ParameterizedTest
  @ValueSource(strings = {"defrag", "defrag --endpoints cp1:2379"})
  void defragmentedLeaderServesNoClientButKeepsLeading(String command) throws ScenarioException {
    passes(
        THREE,
"""
steps:
  - {at: 20s, slow-disk: cp1, sync: 500ms, for: 50ms}
  - {at: 20s, on: cp1, etcdctl: "%s"}
  - {at: 20.1s, on: cp1, etcdctl: endpoint status --command-timeout 1s, refused: deadline exceeded}
  - {at: 20.1s, on: cp2, etcdctl: endpoint health --command-timeout 100ms}
  - {at: 20.1s, on: cp1, kubectl: create configmap waits}
  - {at: 22s, on: cp1, etcdctl: endpoint health --command-timeout 100ms}
expect:
  always: [{from: 19s, to: 30s, that: leader == cp1}]
"""
            .formatted(command));
  }
}
