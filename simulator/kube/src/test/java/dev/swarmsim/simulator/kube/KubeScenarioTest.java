package dev.swarmsim.simulator.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.explain.NoSuchSubjectException;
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
        KubeRun.READER.read(
            "test",
            "scenario: 1\n"
                + "name: test\n"
                + "cluster: {orchestrator: kubernetes, managers: 1, workers: 2}\n"
                + rest);
    var log = new StringBuilder();
    KubeRun result =
        KubeRun.of(
            scenario,
            RunOptions.DEFAULT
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
        KubeRun.READER.read(
            "test", "scenario: 1\nname: test\ncluster: {orchestrator: kubernetes, managers: 1}\n");
    WorldStage stage = KubeRun.open(scenario, RunOptions.DEFAULT.withSeed(SEED));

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

  @Test
  void obstructedMajorityIsExcusedAfterAnotherHasTakenItsPlace() throws ScenarioException {
    EtcdMembersTest.passes(
        EtcdMembersTest.THREE,
        """
        steps:
          - {at: 13s, isolate: cp3, for: 46s}
          - {at: 18s, refuse: cp2, for: 60s}
          - {at: 19s, crash: cp2, for: 1s}
          - {at: 59.01s, isolate: cp2, for: 10s}
        expect:
          at: [{time: 55s, that: not writable}, {time: 90s, that: writable}]
        """);
  }

  @ParameterizedTest
  @ValueSource(strings = {"apply", "create"})
  void savedObjectCanBeCreatedAgain(String verb) throws ScenarioException {
    EtcdMembersTest.passes(
        EtcdMembersTest.ONE,
        """
        steps:
          - {at: 5s, shell: kubectl create deployment web --image nginx}
          - {at: 10s, shell: kubectl get deployment web -o yaml > web.yaml && kubectl delete deployment web}
          - {at: 20s, shell: kubectl %s -f web.yaml, shows: deployment.apps/web created}
        expect:
          at: [{time: 60s, that: ready(web) == 1}]
        """
            .formatted(verb));
  }

  @ParameterizedTest
  @ValueSource(strings = {"refuse: managers", "delay: managers, by: 3s"})
  void obstructedMembersNeedNoLeader(String fault) throws ScenarioException {
    ScenarioSpec scenario =
        KubeRun.READER.read(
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

    assertEquals(List.of(), KubeRun.of(scenario, RunOptions.DEFAULT.withSeed(SEED)).failures());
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

  @Test
  void initContainerWaitsForANameAndAPortAfterAnAssumedCommand() throws ScenarioException {
    run(
        """
        files:
          app.yaml: |
            apiVersion: v1
            kind: Pod
            metadata: {name: app}
            spec:
              initContainers: [{name: wait, image: shop/tools, command: [sh, -c, "prepare; until nc -z db 5432; do sleep 2; done"]}]
              containers: [{name: app, image: shop/app, readinessProbe: {exec: {command: [ping-app]}}}]
        steps:
          - {at: 5s, kubectl: apply -f app.yaml}
          - {at: 30s, kubectl: get pod app, shows: "Init:0/1"}
          - {at: 30s, explain: app, shows: wait for the init container wait}
          - {at: 31s, kubectl: run db --image postgres}
          - {at: 32s, kubectl: expose pod db --port 5432}
          - {at: 50s, kubectl: get pod app, shows: 1/1}
          - {at: 50s, explain: app, shows: [the program prepare, the program ping-app]}
        """);
  }

  @Test
  void healthOfTheScenarioAndOfAnAnnotationOverruleProbes() throws ScenarioException {
    run(
        """
        images:
          slow: {health: {healthy-after: 30s}}
        files:
          app.yaml: |
            apiVersion: v1
            kind: Pod
            metadata: {name: app}
            spec: {containers: [{name: app, image: slow, readinessProbe: {periodSeconds: 1, httpGet: {path: /up, port: 80}}}]}
        steps:
          - {at: 5s, kubectl: apply -f app.yaml}
          - {at: 30s, kubectl: get pod app, shows: 0/1}
          - {at: 40s, kubectl: get pod app, shows: 1/1}
          - {at: 41s, kubectl: annotate pod app swarmsim.dev/health=fails}
          - {at: 50s, kubectl: get pod app, shows: 0/1}
        """);
  }

  @Test
  void newImageRestartsAContainerThatIsNeverRestartedOtherwise() throws ScenarioException {
    run(
        """
        steps:
          - {at: 5s, kubectl: run web --image nginx --restart Never}
          - {at: 10s, kubectl: "set image pod/web web=nginx:1.27"}
          - {at: 20s, kubectl: get pod web, shows: [Running, "1 ("]}
        """);
  }

  @Test
  void missingSecretIsNamedWithTheJobThatWasOnlyAssumed() throws ScenarioException {
    run(
        """
        files:
          app.yaml: |
            apiVersion: v1
            kind: Pod
            metadata: {name: app}
            spec: {containers: [{name: app, image: shop/app}], volumes: [{name: v, secret: {secretName: keys}}]}
        steps:
          - {at: 5s, kubectl: create job keygen --image shop/keygen}
          - {at: 5s, kubectl: apply -f app.yaml}
          - {at: 20s, kubectl: get job keygen, shows: Complete}
          - {at: 20s, explain: app, shows: ['secret "keys" not found', A program of keygen]}
        """);
  }

  @Test
  void eventSaysWhetherAProgramIsAssumedToRunOrToEnd() throws ScenarioException {
    run(
        """
        steps:
          - {at: 5s, kubectl: "run late --image shop/app --command -- sh -c 'sleep 15; serve'"}
          - {at: 5s, kubectl: run short --image busybox --restart Never -- df}
          - {at: 40s, explain: late, shows: "the program serve, and assumes that it keeps running"}
          - {at: 40s, explain: short, shows: "the program df, and assumes that it succeeds"}
        """);
  }

  @Test
  void initContainerReadsTheStatusOfWgetWithAwk() throws ScenarioException {
    String log =
        run(
            """
            steps:
              - at: 5s
                kubectl: >-
                  create -f - <<< '{apiVersion: v1, kind: Pod, metadata: {name: client}, spec: {
                  containers: [{name: main, image: nginx}],
                  initContainers: [{name: wait, image: busybox, command: [sh, -ec,
                  "s=$(wget -S api 2>&1 | awk -v h=HTTP/1.1 \\"\\\\$1==h {print \\\\$2}\\"); if [ $s -eq 200 ]; then exit; fi; exit 7"]}]}}'
              - {at: 40s, explain: pod/client}
              - {at: 41s, kubectl: run api --image nginx --port 80}
              - {at: 42s, kubectl: expose pod api}
              - {at: 3m, explain: pod/client}
            """);
    assertHas(
        log,
        "container wait exits with code 7",
        "cannot run the response of api",
        "client is Running");
  }

  @Test
  void explainListsWhatAnAssumedServerMayMiss() throws ScenarioException {
    String log =
        run(
            """
            steps:
              - {at: 4s, kubectl: create secret generic keys --from-literal user=a}
              - {at: 4s, kubectl: create service clusterip cache --tcp 6379}
              - at: 5s
                kubectl: >-
                  create -f - <<< '{apiVersion: v1, kind: Pod, metadata: {name: blog}, spec: {
                  volumes: [{name: v, projected: {sources: [{secret: {name: keys}}]}}],
                  containers: [{name: main, image: shop/blog, volumeMounts: [{name: v, mountPath: /keys}], env: [
                  {name: USER_FILE, value: /keys/user}, {name: PASSWORD_FILE, value: /keys/password},
                  {name: DB_URL, value: "mysql://a:b@db:3306/blog"}, {name: CACHE_ADDR, value: "cache:6379"},
                  {name: MAIL_HOST, value: mail.example.com}, {name: OWN_HOST, value: localhost}]}]}}'
              - {at: 40s, explain: pod/blog}
            """);
    assertHas(
        log,
        "main: swarmsim cannot run the image's own command",
        "PASSWORD_FILE names the file /keys/password, for which the volume v has no key",
        "DB_URL names db, and there is no such service",
        "CACHE_ADDR names the service cache, which has no ready pod");
    assertEquals(3, Pattern.compile("it runs although").matcher(log).results().count(), log);
  }
}
