package dev.swarmsim.simulator.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Firewalls, MTUs, new addresses and platforms on Kubernetes. */
class KubeNetworkFaultsTest {

  private static final long SEED = Long.getLong("swarmsim.seed", 42);

  /** The pod web on w1 behind the node port 30080, and the pod client on w2. */
  private static final String PODS =
      """
      files:
        pods.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: {name: web, labels: {app: web}}
          spec:
            nodeName: w1
            containers:
              - name: web
                image: nginx
                command: [sh, -c, "cd /usr/share/nginx/html; echo ok > small; seq 1000 > large; echo started; exec nginx"]
          ---
          apiVersion: v1
          kind: Pod
          metadata: {name: client}
          spec: {nodeName: w2, containers: [{name: client, image: alpine, command: [sleep, 1d]}]}
          ---
          apiVersion: v1
          kind: Service
          metadata: {name: web}
          spec: {type: NodePort, selector: {app: web}, ports: [{port: 80, nodePort: 30080}]}
      steps:
        - {at: 5s, kubectl: apply -f pods.yaml}
      """;

  /** Runs a scenario with two workers, and returns its log. Each step and check must pass. */
  private static String run(int managers, long seed, String rest) throws ScenarioException {
    return run("managers: %s, workers: 2".formatted(managers), seed, rest);
  }

  private static String run(String cluster, long seed, String rest) throws ScenarioException {
    ScenarioSpec scenario =
        KubeRun.READER.read(
            "test",
            "scenario: 1\nname: test\ncluster: {orchestrator: kubernetes, %s}\n%s"
                .formatted(cluster, rest));
    var log = new StringBuilder();
    KubeRun result =
        KubeRun.of(
            scenario,
            RunOptions.DEFAULT
                .withSeed(seed)
                .loggedTo(line -> log.append(line.text()).append('\n')));
    assertEquals(List.of(), result.failures(), log::toString);
    return log.toString();
  }

  private static String withPods(String steps) throws ScenarioException {
    return run(1, SEED, PODS + steps.indent(2));
  }

  @Test
  void etcdWorksWithOneOpenPeerPortAndNotWithout() throws ScenarioException {
    run(
        3,
        SEED,
        """
        steps:
          - {at: 10s, firewall: cp1, port: 2380, for: 60s}
          - {at: 25s, on: cp1, kubectl: create namespace one}
          - {at: 30s, firewall: [cp2, cp3], port: 2380, for: 40s}
          - {at: 40s, on: cp2, kubectl: create namespace two, refused: timed out}
          - {at: 40s, explain: kubectl, shows: etcd has no quorum}
          - {at: 85s, on: cp2, kubectl: create namespace three}
        expect:
          at: [{time: 50s, that: not writable}]
        """);
  }

  @Test
  void closedClientPortOfEtcdHasNoEffect() throws ScenarioException {
    String log =
        run(
            3,
            SEED,
            """
            steps:
              - {at: 10s, firewall: managers, port: 2379}
              - {at: 20s, kubectl: create namespace one}
            """);
    assertTrue(log.contains("had no effect"), log);
  }

  @Test
  void nodeWithoutTheApiPortIsNotReadyAndKeepsServing() throws ScenarioException {
    withPods(
        """
        - {at: 20s, firewall: cp1, port: 6443, from: w1, for: 70s}
        - {at: 21s, kubectl: logs web, exit: 1}
        - {at: 30s, on: w2, request: 30080, shows: web}
        - {at: 40s, explain: node/w1, shows: reaches no API server}
        - {at: 85s, kubectl: get node w1, shows: NotReady}
        - {at: 85s, kubectl: get node w2, lacks: NotReady}
        - {at: 120s, kubectl: get node w1, lacks: NotReady}
        """);
  }

  @Test
  void kubectlTimesOutAtAClosedApiPortAndKubeletsMoveOn() throws ScenarioException {
    run(
        3,
        SEED,
        """
        steps:
          - {at: 10s, firewall: cp1, port: 6443, for: 80s}
          - {at: 11s, on: cp1, kubectl: get nodes, refused: "dial tcp cp1:6443: i/o timeout"}
          - {at: 12s, explain: kubectl, shows: a firewall closes its port 6443}
          - {at: 80s, on: cp2, kubectl: get nodes, lacks: NotReady}
          - {at: 85s, on: cp1, kubectl: get nodes, shows: Ready}
        """);
  }

  @Test
  void closedKubeletPortStopsOnlyLogsAndExec() throws ScenarioException {
    withPods(
        """
        - {at: 20s, firewall: w1, port: 10250, for: 70s}
        - {at: 21s, kubectl: logs web, refused: "dial tcp w1:10250: i/o timeout"}
        - {at: 22s, kubectl: exec client -- curl -sS web/small, shows: ok}
        - {at: 85s, kubectl: get nodes, lacks: NotReady}
        - {at: 95s, kubectl: logs web, shows: started}
        """);
  }

  @ParameterizedTest
  @ValueSource(strings = {"w1", "w2"})
  void closedVxlanPortAtEitherEndSeparatesPods(String node) throws ScenarioException {
    String log =
        withPods(
            """
            - {at: 20s, firewall: %s, port: 8472, for: 20s}
            - {at: 21s, kubectl: exec client -- curl -sS -m 2 web/small, exit: 28}
            - {at: 22s, kubectl: exec client -- curl -sS -m 2 w1:30080/small, shows: ok}
            - {at: 25s, on: w2, request: 30080, shows: port 8472}
            - {at: 25s, on: w1, request: 30080, lacks: port 8472}
            - {at: 45s, kubectl: exec client -- curl -sS -m 2 web/small, shows: ok}
            """
                .formatted(node));
    assertTrue(log.contains("2 connections dropped"), log);
  }

  @Test
  void closedNodePortStopsVisitorsOfThatNode() throws ScenarioException {
    withPods(
        """
        - {at: 20s, firewall: w1, port: 30080}
        - {at: 21s, on: w1, request: 30080, shows: port 30080}
        - {at: 21s, on: w1, request: 80, shows: port 30080}
        - {at: 21s, on: w2, request: 30080, shows: web, lacks: firewall}
        - {at: 22s, kubectl: exec client -- curl -sS -m 2 w1:30080/small, exit: 28}
        - {at: 22s, kubectl: exec client -- curl -sS -m 2 web/small, shows: ok}
        """);
  }

  @Test
  void smallMtuDropsOnlyLargePacketsBetweenPods() throws ScenarioException {
    withPods(
        """
        - {at: 20s, mtu: all, size: 1420, for: 20s}
        - {at: 21s, kubectl: exec client -- curl -sS -m 2 web/small, shows: ok}
        - {at: 21s, kubectl: exec client -- curl -sS -m 2 web/large, exit: 28}
        - {at: 21s, kubectl: exec client -- curl -sS -m 2 w1:30080/large, shows: "1000"}
        - {at: 22s, kubectl: "get pod web -o jsonpath={.status.podIP}", as: WEB}
        - {at: 23s, kubectl: exec client -- ping -c 1 -s 1342 $WEB}
        - {at: 23s, kubectl: exec client -- ping -c 1 -W 1 -s 1343 $WEB, exit: 1}
        - {at: 45s, kubectl: exec client -- curl -sS -m 2 web/large, shows: "1000"}
        """);
  }

  @Test
  void workerReportsItsNewAddress() throws ScenarioException {
    withPods(
        """
        - {at: 20s, readdress: w1, ip: 192.168.7.20}
        - {at: 80s, kubectl: get node w1 -o wide, shows: 192.168.7.20, lacks: NotReady}
        - {at: 80s, kubectl: exec client -- curl -sS -m 2 192.168.7.20:30080/small, shows: ok}
        - {at: 80s, kubectl: exec client -- curl -sS -m 2 192.168.100.1:30080/small, exit: 28}
        """);
  }

  @Test
  void controlPlaneIsLostUntilItHasItsOldAddress() throws ScenarioException {
    run(
        3,
        SEED,
        """
        steps:
          - {at: 10s, readdress: cp1, ip: 192.168.7.20}
          - {at: 11s, on: cp1, kubectl: get nodes, refused: i/o timeout}
          - {at: 30s, on: cp2, kubectl: create namespace one}
          - {at: 45s, crash: cp3}
          - {at: 60s, readdress: cp1, ip: 192.168.99.1}
          - {at: 80s, on: cp1, kubectl: create namespace two}
        expect:
          at: [{time: 55s, that: not writable}]
        """);
  }

  @Test
  void imageRunsOnlyOnItsPlatforms() throws ScenarioException {
    run(
        "managers: 1, workers: 1, nodes: {w1: {platform: linux/arm64}}",
        SEED,
        """
        images:
          one: {platforms: [linux/amd64]}
          two: {platforms: [linux/amd64, linux/arm/v7]}
        steps:
          - {at: 5s, kubectl: run one --image one}
          - {at: 5s, kubectl: run two --image two}
          - {at: 20s, kubectl: get nodes -l kubernetes.io/arch=arm64, shows: w1, lacks: cp1}
          - {at: 20s, kubectl: logs one, shows: exec format error}
          - {at: 20s, kubectl: get pod two, shows: Running}
        """);
  }

  @Test
  void imageWithoutAManifestForTheNodeIsNotPulled() throws ScenarioException {
    run(
        "managers: 1, workers: 1, nodes: {w1: {platform: linux/arm/v7}}",
        SEED,
        """
        images:
          app: {platforms: [linux/amd64, linux/arm64]}
        steps:
          - {at: 5s, kubectl: run app --image app}
          - {at: 20s, kubectl: describe pod app, shows: no matching manifest for linux/arm/v7}
        """);
  }
}
