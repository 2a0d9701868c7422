package dev.swarmsim.simulator.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.simulator.kube.etcd.AddedMembers;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The members of etcd change as etcdctl, kubeadm and etcd's flags ask for. */
class EtcdMembersTest {
  static final String THREE = "control-planes: 3, workers: 1, spare: 1";
  static final String ONE = "control-planes: 1, workers: 1, spare: 1";

  /** Runs steps whose expectations must hold, and returns the findings. */
  static List<String> passes(String machines, String rest) throws ScenarioException {
    String text =
        "scenario: 1\nname: etcd\ncluster: {orchestrator: kubernetes, %s}\n%s"
            .formatted(machines, rest);
    KubeRun run = KubeRun.of(KubeRun.READER.read("etcd.yaml", text), RunOptions.DEFAULT);
    assertEquals(List.of(), run.failures());
    return run.findings();
  }

  @Test
  void learnerVotesOnlyOnceItHasCaughtUpAndIsPromoted() throws ScenarioException {
    passes(
        ONE,
        """
        steps:
          - {at: 5s, on: cp1, etcdctl: "member add n1 --peer-urls=https://n1:2380 --learner", shows: added as learner}
          - {at: 6s, on: cp1, etcdctl: member promote n1, refused: which is in sync with leader}
          - {at: 7s, on: n1, etcd: "--initial-cluster-state existing --initial-cluster cp1=https://cp1:2380,n1=https://n1:2380"}
          - {at: 10s, on: n1, etcdctl: endpoint health, refused: rpc not supported for learner}
          - {at: 11s, on: cp1, etcdctl: member promote n1, shows: promoted in cluster}
          - {at: 12s, on: n1, etcdctl: member list, shows: "started, n1", lacks: "true"}
          - {at: 13s, kill: n1, process: etcd}
          - {at: 14s, on: cp1, kubectl: create configmap note, refused: timed out}
        expect:
          always: [{from: 4s, to: 11s, that: writable and control-planes == 1}]
        """);
  }

  @Test
  void leaderThatRemovesItselfHandsOverAndExits() throws ScenarioException {
    passes(
        "control-planes: 2, workers: 0",
        """
        steps:
          - {at: 10s, on: cp1, etcdctl: member remove cp1, shows: removed from cluster}
          - {at: 15s, on: cp2, kubectl: create configmap note}
          - {at: 15s, explain: etcd, shows: permanently removed}
        """);
  }

  @Test
  void twoMembersCannotRemoveADeadOne() throws ScenarioException {
    passes(
        "control-planes: 2, workers: 0",
        """
        steps:
          - {at: 10s, crash: cp2}
          - {at: 11s, on: cp1, etcdctl: member remove cp2 --command-timeout 20s, refused: "etcdserver: request timed out"}
        expect:
          never: [{from: 11s, to: 25s, that: writable}]
        """);
  }

  @Test
  void memberThatRestartsWithoutAQuorumServesNoClient() throws ScenarioException {
    passes(
        THREE,
        """
        steps:
          - {at: 10s, crash: [cp2, cp3]}
          - {at: 15s, on: cp1, etcdctl: endpoint status, shows: no leader}
          - {at: 15s, on: cp1, etcdctl: snapshot save a.db}
          - {at: 16s, kill: cp1, process: etcd, for: 1s}
          - {at: 20s, on: cp1, etcdctl: endpoint status, refused: context deadline exceeded}
        """);
  }

  @Test
  void memberThatHasLostItsDataPanicsUnderTheSameLeader() throws ScenarioException {
    passes(
        THREE,
        """
        steps:
          - {at: 10s, on: cp3, etcd: --data-dir /empty}
          - {at: 15s, explain: etcd, shows: "is out of range [lastIndex(0)]"}
          - {at: 16s, on: cp1, etcdctl: move-leader cp2}
          - {at: 30s, on: cp3, etcdctl: endpoint health}
        """);
  }

  @Test
  void replacedControlPlaneJoinsOnceItsMemberIsRemoved() throws ScenarioException {
    List<String> findings =
        passes(
            THREE,
            """
            steps:
              - {at: 10s, replace: cp3}
              - {at: 20s, on: cp1, etcdctl: member remove cp3}
              - {at: 21s, on: cp3, kubeadm: join --control-plane}
              - {at: 40s, crash: cp1}
              - {at: 45s, on: cp3, kubectl: create configmap note}
            """);

    assertTrue(findings.getFirst().startsWith("etcd on cp3 has lost its data"), findings::toString);
  }

  @Test
  void spareJoinsAsAWorkerAndResetStopsItsPods() throws ScenarioException {
    passes(
        "control-planes: 1, workers: 0, spare: 1",
        """
        steps:
          - {at: 5s, kubectl: create deployment web --image nginx}
          - {at: 6s, on: n1, kubeadm: "join cp1:6443 --token abc", shows: [has joined, "not used: --token"]}
          - {at: 20s, on: n1, kubeadm: "join cp1:6443", refused: kubelet.conf already exists}
          - {at: 21s, on: n1, kubeadm: reset, refused: aborted}
          - {at: 22s, on: n1, kubeadm: reset -f}
          - {at: 23s, on: n1, kubeadm: join, refused: 'status "Ready" already exists'}
        expect:
          always:
            - {from: 15s, to: 21s, that: running(web on n1) == 1 and role(n1) == worker}
            - {from: 23s, to: 30s, that: running(web) == 0 and role(n1) == none}
        """);
  }

  @Test
  void electionTakesAsLongAsItsSetting() throws ScenarioException {
    passes(
        THREE,
        """
        settings: {heartbeat-interval: 500ms, election-timeout: 5s}
        steps:
          - {at: 20s, id: loss, crash: leader}
        expect:
          never: [{from: 21s, to: 24s, that: leader exists}]
          eventually: [{after: loss, within: 25s, that: leader exists and time > 21s}]
        """);
  }

  @ParameterizedTest
  @CsvSource({"true, term == 2", "false, term > 2"})
  void isolatedMemberRaisesTheTermOnlyWithoutPreVote(boolean preVote, String condition)
      throws ScenarioException {
    passes(
        THREE,
        """
        settings: {pre-vote: %s}
        steps: [{at: 5s, isolate: cp3, for: 10s}]
        expect:
          always: [{from: 14s, to: 20s, that: %s}]
        """
            .formatted(preVote, condition));
  }

  @Test
  void expiredCertificateSparesOpenStreamsButNoNewOne() throws ScenarioException {
    passes(
        THREE,
        """
        steps:
          - {at: 10s, clock: [cp2, cp3], jump: 366d}
          - {at: 11s, on: cp1, kubectl: create configmap one}
          - {at: 11s, on: cp2, kubectl: get pods, refused: certificate has expired}
          - {at: 12s, kill: cp1, process: etcd, for: 1s}
          - {at: 20s, on: cp1, kubectl: create configmap two, refused: timed out}
          - {at: 30s, on: cp2, kubeadm: certs renew all}
          - {at: 30s, on: cp3, kubeadm: certs renew all}
          - {at: 35s, on: cp1, kubectl: create configmap three}
        """);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          etcdctl put a b                        | swarmsim does not simulate etcdctl put
          etcdctl member lsit                    | did you mean etcdctl member list?
          etcdctl member list --learner          | unknown flag: --learner
          etcdctl member add x --peer-url a      | did you mean --peer-urls?
          etcdctl snapshot save --endpoints      | flag needs an argument: --endpoints
          etcd --force-new-cluster=maybe         | use true or false
          kubeadm init                           | swarmsim does not simulate kubeadm init
          """)
  void wrongLineIsRejectedBeforeTheRun(String line, String error) {
    String[] words = line.split(" ", 2);

    var rejected =
        assertThrows(
            ScenarioException.class,
            () -> passes(ONE, "steps: [{at: 5s, %s: %s}]".formatted(words[0], words[1])));

    assertTrue(rejected.getMessage().contains(error), rejected::getMessage);
  }

  @Test
  void wrongValuesChangeNothing() throws ScenarioException {
    passes(
        ONE,
        """
        steps:
          - {at: 5s, on: cp1, etcd: --election-timeout 200, refused: at least as 5 times}
          - {at: 5s, on: cp1, etcd: --initial-cluster cp1, refused: URL scheme must be}
          - {at: 5s, on: cp1, etcdctl: member remove xyz, exit: 128, shows: expecting ID in Hex}
          - {at: 5s, on: cp1, etcdctl: member remove cp1, refused: not enough started members}
          - {at: 5s, on: cp1, etcdctl: "member add n1 --peer-urls n1:2380", refused: URL scheme must be}
          - {at: 5s, on: cp1, etcdctl: member list -w yaml, exit: 4, shows: unsupported output format}
          - {at: 5s, on: w1, etcdctl: member list, refused: context deadline exceeded}
          - {at: 5s, on: w1, etcdctl: "member list --endpoints https://cp1:2379", shows: cp1}
        expect:
          always: [{from: 4s, to: 12s, that: writable}]
        """);
  }

  @Test
  void idFromARunWithOtherTimesMeansTheNearestAddition() throws ScenarioException {
    String url = "https://10.9.9.9:2380";
    passes(
        ONE,
"""
steps:
  - {at: 5s, etcdctl: "member add x --learner --peer-urls=%1$s"}
  - {at: 10s, etcdctl: member remove 1234567812345678, refused: member not found}
  - {at: 11s, etcdctl: member remove %2$x, shows: removed from cluster}
  - {at: 30s, etcdctl: "member add x --learner --peer-urls=%1$s"}
  - {at: 31s, etcdctl: member remove %2$x, refused: member not found}
"""
            .formatted(url, AddedMembers.id(url, 7 * Times.SECOND)));
  }

  @Test
  void repeatedListFlagsAddUp() throws ScenarioException {
    passes(
        THREE,
"""
steps:
  - {at: 10s, crash: cp3}
  - {at: 20s, on: cp1, etcdctl: "--endpoints https://cp3:2379 endpoint health --endpoints=https://cp1:2379", refused: unhealthy cluster}
  - {at: 30s, on: cp1, etcdctl: "endpoint health --endpoints https://cp2:2379 --endpoints https://cp1:2379", shows: "cp2:2379 is healthy"}
  - {at: 31s, on: cp1, etcdctl: "member list -w yaml -w simple", shows: cp2}
  - {at: 32s, on: cp1, etcdctl: "member list --endpoints= --endpoints https://cp2:2379", shows: cp2}
  - {at: 33s, on: cp2, kubeadm: "reset -f --skip-phases preflight --skip-phases remove-etcd-member", refused: can skip only}
  - {at: 34s, on: w1, kubeadm: "reset -f --skip-phases remove-etcd-member --skip-phases remove-etcd-member"}
""");
  }
}
