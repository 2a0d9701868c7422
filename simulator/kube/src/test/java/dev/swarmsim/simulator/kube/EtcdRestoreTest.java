package dev.swarmsim.simulator.kube;

import static dev.swarmsim.simulator.kube.EtcdMembersTest.ONE;
import static dev.swarmsim.simulator.kube.EtcdMembersTest.THREE;
import static dev.swarmsim.simulator.kube.EtcdMembersTest.passes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.scenario.ScenarioException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Restores and forced clusters, and what the other programs make of them. */
class EtcdRestoreTest {
  private static final String ALL =
      "cp1=https://cp1:2380,cp2=https://cp2:2380,cp3=https://cp3:2380";

  /** A snapshot, and a pod that it lacks. */
  private static final String LATER =
      """
      steps:
        - {at: 5s, on: cp1, etcdctl: snapshot save a.db}
        - {at: 6s, on: cp1, kubectl: run later --image nginx}
      """;

  private static String restore(String at, String machine, String cluster, String flags) {
    return """
      - {at: %1$s, on: %2$s, etcdutl: "snapshot restore a.db --data-dir /new --name %2$s --initial-cluster %3$s --initial-advertise-peer-urls https://%2$s:2380 %4$s"}
      - {at: %1$s, on: %2$s, etcd: --data-dir /new}
    """
        .formatted(at, machine, cluster, flags);
  }

  private static void assertFound(String text, List<String> findings) {
    assertTrue(findings.stream().anyMatch(finding -> finding.contains(text)), findings::toString);
  }

  @Test
  void forcedClusterNamesTheWritesThatItsMemberLacks() throws ScenarioException {
    List<String> findings =
        passes(
            THREE,
            """
            steps:
              - {at: 5s, on: cp1, kubectl: create configmap early}
              - {at: 6s, crash: cp3}
              - {at: 7s, on: cp1, kubectl: create configmap late}
              - {at: 8s, crash: [cp1, cp2]}
              - {at: 9s, restart: cp3}
              - {at: 10s, on: cp3, etcd: --force-new-cluster}
              - {at: 20s, on: cp3, kubectl: get configmaps, shows: early, lacks: late}
            """);

    assertFound("it gives up these writes: configmap late was created", findings);
  }

  @Test
  void oldMembersFormTheirOwnClusterUntilTheyReachTheForcedOne() throws ScenarioException {
    passes(
        THREE,
        """
        steps:
          - {at: 5s, isolate: cp1, for: 20s}
          - {at: 6s, on: cp1, etcd: --force-new-cluster}
          - {at: 15s, on: cp1, kubectl: create configmap new}
          - {at: 15s, on: cp2, kubectl: create configmap old}
          - {at: 16s, explain: etcd, shows: "cp3 belongs to another cluster"}
          - {at: 50s, explain: etcd, shows: permanently removed}
          - {at: 50s, on: cp1, kubectl: get configmaps, shows: new, lacks: old}
        """);
  }

  @Test
  void oneRestoredMemberOfThreeIsAClusterOfItsOwn() throws ScenarioException {
    passes(
        THREE,
        LATER
            + restore("20s", "cp2", "cp2=https://cp2:2380", "")
            + """
              - {at: 30s, on: cp2, kubectl: get pod later, refused: not found}
              - {at: 30s, on: cp1, kubectl: get pod later}
              - {at: 30s, on: cp1, etcdctl: member list, shows: cp2}
              - {at: 30s, on: cp2, etcdctl: member list, lacks: cp1}
            """);
  }

  @Test
  void restoreForThreeHasAQuorumWithItsSecondMember() throws ScenarioException {
    String bump = "--bump-revision 1000000 --mark-compacted";
    passes(
        THREE,
        LATER
            + "  - {at: 20s, kill: control-planes, process: etcd}\n"
            + restore("21s", "cp1", ALL, bump)
            + restore("30s", "cp2", ALL, bump)
            + restore("40s", "cp3", ALL, bump)
            + """
            expect:
              never: [{from: 21s, to: 30s, that: writable}]
              always: [{from: 90s, to: 95s, that: up(control-planes) == 3 and running(later) == 0}]
            """);
  }

  /** As seen on Kubernetes 1.34.3. */
  @Test
  void cachesKeepTheLostFutureAndMissNewWrites() throws ScenarioException {
    List<String> findings =
        passes(
            ONE,
            LATER
                + restore("3m", "cp1", "cp1=https://cp1:2380", "")
                + """
                  - {at: 185s, kubectl: get pods, shows: later}
                  - {at: 185s, kubectl: get pod later, refused: not found}
                  - {at: 186s, kubectl: run unseen --image nginx}
                  - {at: 4m, kubectl: "get lease -n kube-system kube-scheduler -o yaml", shows: "leaseTransitions: 0"}
                  - {at: 7m, kubectl: run seen --image nginx}
                  - {at: 430s, kubectl: get pods, shows: [later, seen], lacks: unseen}
                expect:
                  always: [{from: 430s, to: 440s, that: running(later) == 1 and running(seen) == 1 and running(unseen) == 0}]
                """);

    assertFound("the API server on cp1 has not noticed the restore of a.db", findings);
  }

  @Test
  void restartOfTheApiServerAloneLeavesTheKubeletsBehind() throws ScenarioException {
    List<String> findings =
        passes(
            ONE,
            LATER
                + restore("3m", "cp1", "cp1=https://cp1:2380", "")
                + """
                  - {at: 3m, kill: cp1, process: api-server, for: 100ms}
                  - {at: 190s, kubectl: get pods, lacks: later}
                  - {at: 191s, kubectl: run unseen --image nginx}
                expect:
                  always: [{from: 200s, to: 4m, that: running(later) == 1 and running(unseen) == 0}]
                """);

    assertFound("the kubelet on w1 has not noticed", findings);
  }

  @Test
  void bumpedRevisionMakesEveryCacheListAgain() throws ScenarioException {
    List<String> findings =
        passes(
            ONE,
            LATER
                + restore(
                    "3m", "cp1", "cp1=https://cp1:2380", "--bump-revision 1000 --mark-compacted")
                + """
                  - {at: 190s, kubectl: run seen --image nginx}
                expect:
                  always: [{from: 230s, to: 4m, that: running(later) == 0 and running(seen) == 1}]
                """);

    assertEquals(1, findings.size(), findings::toString);
    assertFound("pod later was created", findings);
  }

  @Test
  void restoreRejectsWhatTheRealOneRejects() throws ScenarioException {
    passes(
        ONE,
        LATER
            + """
              - {at: 7s, on: cp1, etcdutl: snapshot restore b.db, refused: no such file, shows: "snapshots are: a.db"}
              - {at: 7s, on: cp1, etcdutl: snapshot restore ./a.db --data-dir /var/lib/etcd/, refused: not empty}
              - {at: 7s, on: cp1, etcdutl: snapshot restore a.db --name cp1, refused: couldn't find local name}
              - {at: 7s, on: cp1, etcdutl: snapshot restore a.db --bump-revision 5, refused: --mark-compacted required}
              - {at: 7s, on: cp1, etcdutl: snapshot restore /var/lib/etcd/member/snap/db, refused: missing hash}
            """);
  }

  @Test
  void backupIsRestoredOnASpareMachine() throws ScenarioException {
    passes(
        THREE,
        """
        steps:
          - {at: 5s, on: cp1, kubectl: create configmap kept}
          - {at: 6s, kill: cp2}
          - {at: 7s, backup: cp2, name: monday}
          - {at: 8s, crash: control-planes}
          - {at: 9s, restore: n1, name: monday}
          - {at: 15s, on: n1, kubectl: get configmap kept}
        """);
  }

  @Test
  void etcdOnASpareMachineIsNeverTheCluster() throws ScenarioException {
    List<String> findings =
        passes(
            THREE,
            LATER
                +
"""
  - {at: 10s, on: n1, etcd: --data-dir /var/lib/etcd}
  - {at: 20s, explain: etcd, shows: ["cp1: responds", which no API server uses]}
  - {at: 30s, crash: [cp1, cp2]}
  - {at: 35s, kill: n1, process: etcd, for: 1s}
  - {at: 50s, explain: etcd, shows: 1 of 3 members up}
expect:
  always:
    - {from: 9s, to: 29s, that: leaders == 1 and control-planes == 3 and node(w1) == ready}
    - {from: 31s, to: 50s, that: leader == none and not writable}
""");

    assertEquals(List.of(), findings);
  }

  @Test
  void emptyEtcdOnAControlPlaneDoesNotCondemnTheOthers() throws ScenarioException {
    passes(
        THREE,
        LATER
            +
"""
  - {at: 10s, on: cp1, etcd: --data-dir /wrong}
  - {at: 30s, explain: etcd, shows: ["cp2: responds", reset no machine, "cp2:/var/lib/etcd"]}
  - {at: 31s, crash: cp3}
  - {at: 60s, explain: etcd, shows: [reset no machine, "cp3:/var/lib/etcd"]}
  - {at: 61s, on: cp2, kubeadm: join --control-plane, refused: may be the only copy}
expect:
  always: [{from: 9s, to: 30s, that: node(w1) == ready}]
""");
  }

  @Test
  void joinWarnsOfDataInADirectoryThatEtcdNoLongerUses() throws ScenarioException {
    passes(
        THREE,
        LATER
            +
"""
  - {at: 20s, replace: [cp1, cp3]}
  - {at: 30s, on: cp2, etcd: --data-dir /wrong}
  - {at: 60s, on: cp2, kubeadm: join --control-plane, refused: may be the only copy}
""");
  }
}
