package dev.swarmsim.simulator.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.cluster.RunSettings;
import dev.swarmsim.simulator.cluster.stage.SimStage;
import dev.swarmsim.simulator.explain.NoSuchSubjectException;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Steps and explanations of scenarios on Kubernetes. */
class KubeScenarioTest {

  private static final long SEED = Long.getLong("swarmsim.seed", 42);

  /** Runs steps on one control plane and two workers, and returns the log. Each step must pass. */
  private static String run(String rest) throws ScenarioException {
    ScenarioSpec scenario =
        KubeRun.PARSER.read(
            "test",
            "scenario: 1\n"
                + "name: test\n"
                + "cluster: {orchestrator: kubernetes, managers: 1, workers: 2}\n"
                + rest);
    var log = new StringBuilder();
    KubeRun result =
        KubeRun.of(
            scenario,
            RunSettings.DEFAULT
                .withSeed(SEED)
                .loggedTo(line -> log.append(line.text()).append('\n')));
    assertEquals(List.of(), result.failures());
    return log.toString();
  }

  private static void assertHas(String log, String... parts) {
    for (String part : parts) {
      assertTrue(log.contains(part), () -> "no \"" + part + "\" in:\n" + log);
    }
  }

  @Test
  void pendingPodNamesTheFilterAndItsRemedy() throws ScenarioException {
    assertHas(
        run(
            """
            steps:
              - {at: 5s, kubectl: cordon w1 w2}
              - {at: 6s, kubectl: run solo --image nginx}
              - {at: 9s, explain: pod/solo}
            """),
        "Pending, because no node fits",
        "2 node(s) were unschedulable",
        "to change: uncordon a node");
  }

  @Test
  void behaviourOfAServiceAppliesToItsPods() throws ScenarioException {
    assertHas(
        run(
            """
            services:
              web: {exits: {after: 1s, code: 3}}
            steps:
              - {at: 5s, kubectl: create deployment web --image nginx}
              - {at: 38s, explain: deploy/web}
            """),
        "container nginx exits with code 3");
  }

  @Test
  void announcedTimeOfAnEvictionComesTrue() throws ScenarioException {
    String log =
        run(
            """
            steps:
              - {at: 4s, kubectl: cordon w2}
              - {at: 5s, kubectl: create deployment web --image nginx}
              - {at: 10s, kubectl: uncordon w2}
              - {at: 15s, crash: w1}
              - {at: 90s, explain: web.1}
              - {at: 6m30s, explain: web.1}
            """);
    Matcher due = Pattern.compile("evicted at about (\\d):(\\d\\d)").matcher(log);
    assertTrue(due.find(), log);
    int seconds = Integer.parseInt(due.group(1)) * 60 + Integer.parseInt(due.group(2));

    assertHas(log, "stays Terminating until the kubelet of w1");
    run(
        """
        steps:
          - {at: 4s, kubectl: cordon w2}
          - {at: 5s, kubectl: create deployment web --image nginx}
          - {at: 10s, kubectl: uncordon w2}
          - {at: 15s, crash: w1}
          - {at: %ss, kubectl: get pods, lacks: Terminating}
          - {at: %ss, kubectl: get pods, shows: Terminating}
        """
            .formatted(seconds - 1, seconds + 2));
  }

  @Test
  void pausedApiServerExplainsWhyKubectlHangs() throws ScenarioException {
    assertHas(
        run(
            """
            steps:
              - {at: 5s, pause: cp1, process: api-server}
              - {at: 6s, explain: kubectl}
              - {at: 6s, kubectl: get pods, refused: TLS handshake timeout}
            ends: 20s
            """),
        "cp1: its API server is paused, so kubectl hangs for 10 s",
        "no API server can use etcd");
  }

  @Test
  void unknownSubjectGetsASuggestion() throws ScenarioException {
    ScenarioSpec scenario =
        KubeRun.PARSER.read(
            "test", "scenario: 1\nname: test\ncluster: {orchestrator: kubernetes, managers: 1}\n");
    SimStage stage = KubeRun.open(scenario, RunSettings.DEFAULT.withSeed(SEED));

    assertHas(
        assertThrows(NoSuchSubjectException.class, () -> stage.explainer().of("kubctl"))
            .getMessage(),
        "did you mean \"kubectl\"");
  }

  @Test
  void etcdWithARottenLogStaysDown() throws ScenarioException {
    assertHas(
        run(
            """
            steps:
              - {at: 10s, crash: cp1}
              - {at: 11s, rot: cp1}
              - {at: 12s, restart: cp1}
            """),
        "etcd on cp1 cannot start");
  }

  @ParameterizedTest
  @ValueSource(strings = {"refuse: managers", "delay: managers, by: 3s"})
  void obstructedMembersNeedNoLeader(String fault) throws ScenarioException {
    ScenarioSpec scenario =
        KubeRun.PARSER.read(
            "test",
            """
            scenario: 1
            name: test
            cluster: {orchestrator: kubernetes, managers: 3}
            steps:
              - {at: 5s, %s, for: 60s}
              - {at: 6s, kill: managers, process: etcd, for: 1s}
            expect:
              at: [{time: 60s, that: not writable}, {time: 80s, that: writable}]
            """
                .formatted(fault));

    assertEquals(List.of(), KubeRun.of(scenario, RunSettings.DEFAULT.withSeed(SEED)).failures());
  }

  @Test
  void kubeletRejectsASecondPodOnAHostPort() throws ScenarioException {
    Function<String, String> pod =
        name ->
            "# YAML\\n{apiVersion: v1, kind: Pod, metadata: {name: %s}, spec: {nodeName: w1, containers: [{name: c, image: nginx, ports: [{containerPort: 80, hostPort: 80}]}]}}"
                .formatted(name);

    run(
        """
        files:
          a.yaml: "%s"
          b.yaml: "%s"
        steps:
          - {at: 5s, kubectl: create -f a.yaml}
          - {at: 8s, kubectl: create -f b.yaml}
          - {at: 12s, kubectl: get pod b, shows: NodePorts}
        """
            .formatted(pod.apply("a"), pod.apply("b")));
  }
}
