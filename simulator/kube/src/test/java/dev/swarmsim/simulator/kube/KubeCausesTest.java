package dev.swarmsim.simulator.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code explain} names the cause of a trouble on Kubernetes, and its remedy works. */
final class KubeCausesTest {
  private static final long SEED = Long.getLong("swarmsim.seed", 42);

  /** Runs steps that must pass, and returns the log. */
  private static String run(String cluster, String rest) throws ScenarioException {
    ScenarioSpec scenario =
        KubeRun.READER.read(
            "test",
            "scenario: 1\nname: test\ncluster: {orchestrator: kubernetes, "
                + cluster
                + "}\n"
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

  @ParameterizedTest
  @ValueSource(strings = {"tcpSocket: {port: 81}", "exec: {command: [curl, -f, 'localhost:81']}"})
  void probeAssumesAPortOnlyIfAConfigurationMayNameIt(String probe) throws ScenarioException {
    run(
        "managers: 1, workers: 1",
        """
        files:
          pods.yaml: |
            apiVersion: v1
            kind: Pod
            metadata: {name: plain}
            spec: {containers: [{name: web, image: nginx, readinessProbe: {PROBE}}]}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: configured}
            spec:
              volumes: [{name: site, configMap: {name: site}}]
              containers:
                - {name: web, image: nginx, readinessProbe: {PROBE}, volumeMounts: [{name: site, mountPath: /etc/nginx/conf.d}]}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: declared}
            spec:
              volumes: [{name: site, configMap: {name: site}}]
              containers:
                - {name: web, image: nginx, ports: [{containerPort: 8080}], readinessProbe: {PROBE}, volumeMounts: [{name: site, mountPath: /etc/nginx/conf.d}]}
        steps:
          - {at: 5s, kubectl: create configmap site}
          - {at: 6s, kubectl: apply -f pods.yaml}
          - {at: 30s, kubectl: get pod plain, shows: 0/1}
          - {at: 30s, kubectl: get pod declared, shows: 0/1}
          - {at: 30s, kubectl: get pod configured, shows: 1/1}
          - {at: 30s, explain: configured, shows: a server on port 81}
        """
            .replace("PROBE", probe));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "image: redis, args: [--port, '6380'], readinessProbe: {tcpSocket: {port: 6379}}",
        "image: redis, args: [--requirepass, x], readinessProbe: {exec: {command: [redis-cli,"
            + " ping]}}",
        "image: nginx, ports: [{containerPort: 8080}], readinessProbe: {httpGet: {port: 8080}}",
        "image: nginx, readinessProbe: {httpGet: {port: 80, scheme: HTTPS}}",
        "image: rabbitmq, readinessProbe: {httpGet: {port: 5672}}",
        "image: nginx, readinessProbe: {exec: {command: [curl, -f, localhost/health]}}"
      })
  void probeThatPassesOnlyByAGuessIsNamed(String container) throws ScenarioException {
    run(
        "managers: 1, workers: 1",
        """
        files:
          pod.yaml: |
            apiVersion: v1
            kind: Pod
            metadata: {name: guessed}
            spec: {containers: [{name: c, %s}]}
        steps:
          - {at: 5s, kubectl: apply -f pod.yaml}
          - {at: 30s, explain: guessed, shows: probe is assumed to pass}
        """
            .formatted(container));
  }

  @Test
  void redisPingFailsOnAServerThatIsNotRedis() throws ScenarioException {
    run(
        "managers: 1, workers: 1",
        """
        files:
          pod.yaml: |
            apiVersion: v1
            kind: Pod
            metadata: {name: both}
            spec:
              containers:
                - {name: web, image: nginx, readinessProbe: {exec: {command: [redis-cli, -p, '80', ping]}}}
                - {name: cache, image: redis, readinessProbe: {exec: {command: [redis-cli, ping]}}}
        steps:
          - {at: 5s, kubectl: apply -f pod.yaml}
          - {at: 30s, kubectl: get pod both, shows: 1/2}
          - {at: 30s, kubectl: describe pod both, shows: "the server is nginx, not Redis"}
        """);
  }

  @Test
  void podResolvesItsOwnNameAndItsAliases() throws ScenarioException {
    run(
        "managers: 1, workers: 1",
        """
        files:
          pod.yaml: |
            apiVersion: v1
            kind: Pod
            metadata: {name: own}
            spec: {hostAliases: [{ip: 127.0.0.1, hostnames: [alias]}], containers: [{name: c, image: nginx}]}
        steps:
          - {at: 5s, kubectl: apply -f pod.yaml}
          - {at: 20s, kubectl: exec own -- curl -f own}
          - {at: 21s, kubectl: exec own -- curl -f alias}
        """);
  }

  @Test
  void drainOfUnreadyPodsNamesTheBudgetAndItsPolicy() throws ScenarioException {
    run(
        "managers: 1, workers: 1",
        """
        images: {broken: {exits: {after: 1s, code: 1}}}
        steps:
          - {at: 5s, kubectl: create deployment app --image broken --replicas 2}
          - {at: 6s, kubectl: create pdb guard --selector app=app --max-unavailable 1}
          - {at: 60s, kubectl: drain w1 --timeout 3s, exit: 1}
          - {at: 66s, explain: w1, shows: ["maxUnavailable: 1 in PodDisruptionBudget default/guard", AlwaysAllow]}
          - {at: 67s, kubectl: "patch pdb guard -p '{\\"spec\\": {\\"unhealthyPodEvictionPolicy\\": \\"AlwaysAllow\\"}}'"}
          - {at: 68s, kubectl: drain w1 --timeout 20s}
        ends: 90s
        """);
  }

  @Test
  void budgetSaysWhetherItWaitsForAPodOrForEver() throws ScenarioException {
    run(
        "managers: 1, workers: 1",
        """
        steps:
          - {at: 5s, kubectl: create deployment web --image nginx --replicas 2}
          - {at: 6s, kubectl: create pdb all --selector app=web --min-available 2}
          - {at: 15s, explain: pdb/all, shows: never allows an eviction}
          - {at: 16s, kubectl: create pdb one --selector app=web --min-available 1}
          - {at: 17s, explain: pdb/one, shows: more than one disruption budget}
          - {at: 18s, kubectl: delete pdb all}
          - {at: 20s, kubectl: drain w1 --timeout 8s, exit: 1}
          - {at: 30s, explain: web, shows: [needs 1 of 2 pods healthy, it waits for web-, no node fits]}
        """);
  }

  @Test
  void statefulPodMustBeDeletedOnlyAfterTheUndo() throws ScenarioException {
    run(
        "managers: 1, workers: 1",
        """
        images: {"nginx:wrong": {missing: true}}
        files:
          db.yaml: |
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: db}
            spec:
              replicas: 2
              selector: {matchLabels: {app: db}}
              template: {metadata: {labels: {app: db}}, spec: {containers: [{name: c, image: nginx}]}}
        steps:
          - {at: 5s, kubectl: apply -f db.yaml}
          - {at: 20s, kubectl: "set image sts/db c=nginx:wrong"}
          - {at: 29s, explain: db, shows: correct the name}
          - {at: 30s, kubectl: rollout undo sts/db}
          - {at: 50s, explain: db, shows: [OrderedReady, kubectl delete pod db-1]}
          - {at: 51s, kubectl: delete pod db-1}
          - {at: 65s, kubectl: get sts db, shows: 2/2}
        """);
  }

  @Test
  void slowDiskDelaysAllWritesOnlyUnderTheLeaderOrAQuorum() throws ScenarioException {
    run(
        "managers: 3",
        """
        steps:
          - {at: 5s, slow-disk: cp3, factor: 200, for: 10s}
          - {at: 12s, explain: kubectl, shows: ["etcd on cp3: its disk is slow", commit without it]}
          - {at: 20s, slow-disk: [cp2, cp3], factor: 200, for: 10s}
          - {at: 28s, explain: etcd, shows: "every write waits for the disk of etcd on cp2, cp3"}
        """);
  }

  @Test
  void restartsNameTheLimitOrTheFullNode() throws ScenarioException {
    String log =
        run(
            "managers: 1, workers: {count: 2, memory: 1g}",
            """
            images:
              leaky: {memory: {starts: 100m, grows: 300m, every: 20s}}
              steady: {memory: {starts: 200m}}
            files:
              pods.yaml: |
                {apiVersion: v1, kind: Pod, metadata: {name: limited}, spec: {nodeName: w1, containers: [{name: c, image: leaky, resources: {limits: {memory: 500Mi}}}]}}
                ---
                {apiVersion: v1, kind: Pod, metadata: {name: free}, spec: {nodeName: w2, containers: [{name: c, image: leaky}]}}
                ---
                {apiVersion: v1, kind: Pod, metadata: {name: calm}, spec: {nodeName: w2, containers: [{name: c, image: steady}]}}
            steps:
              - {at: 5s, kubectl: apply -f pods.yaml}
              - {at: 60s, explain: limited, shows: [runs after a single restart, "limits.memory: 500Mi"]}
              - {at: 80s, explain: free, shows: "w2 ran out of memory: 2 containers needed"}
              - {at: 81s, explain: calm}
            """);

    assertFalse(log.substring(log.indexOf("explain calm")).contains("conclusion"), log);
  }

  @Test
  void outputStandsUnderItsOwnCommand() throws ScenarioException {
    String log =
        run(
            "managers: 1",
            """
            steps:
              - {at: 10s, kubectl: get nodes}
              - {at: 10s, kubectl: get namespaces}
              - {at: 10s, explain: kubectl}
            """);

    assertTrue(log.matches("(?s).*kubectl get nodes\\nNAME +STATUS +ROLES.*"), log);
    assertTrue(log.matches("(?s).*kubectl get namespaces\\nNAME +STATUS +AGE.*"), log);
  }

  @Test
  void podsThatCannotStartNameTheRuleThatStopsThem() throws ScenarioException {
    run(
        "managers: 1, workers: 1",
        """
        files:
          pods.yaml: |
            ---
            {apiVersion: v1, kind: Pod, metadata: {name: root}, spec: {securityContext: {runAsNonRoot: true}, containers: [{name: a, image: nginx}]}}
            ---
            {apiVersion: v1, kind: Pod, metadata: {name: probed}, spec: {containers: [{name: a, image: nginx, readinessProbe: {httpGet: {port: web}}}]}}
            ---
            {apiVersion: apps/v1, kind: DaemonSet, metadata: {name: agent}, spec: {selector: {matchLabels: {app: agent}},
             template: {metadata: {labels: {app: agent}}, spec: {hostPID: true, containers: [{name: a, image: nginx}]}}}}
        steps:
          - {at: 5s, kubectl: label namespace default pod-security.kubernetes.io/enforce=baseline}
          - {at: 6s, kubectl: apply -f pods.yaml, shows: would violate PodSecurity}
          - {at: 20s, explain: root, shows: [image will run as root, set securityContext.runAsUser]}
          - {at: 20s, explain: probed, shows: it has no port named web}
          - {at: 20s, explain: agent, shows: [the template violates PodSecurity, host namespaces (hostPID=true)]}
        """);
  }

  @Test
  void logSaysWhenALeaseIsLost() throws ScenarioException {
    String log = run("managers: 1, workers: 1", "steps: [{at: 10s, stall: cp1, for: 20s}]");

    assertTrue(log.contains("loses the lease of the kube-scheduler"), log);
    assertTrue(log.contains("loses the lease of the kube-controller-manager"), log);
  }
}
