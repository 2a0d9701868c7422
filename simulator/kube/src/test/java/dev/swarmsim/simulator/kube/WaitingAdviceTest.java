package dev.swarmsim.simulator.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code explain} says about the pods of a lost node comes true after their eviction. */
final class WaitingAdviceTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 | 1 | '' | wait, or | Running on w1 | 1
          1 | 1 | nodeSelector: {zone: b} | nodeSelector zone=b allows only w2 | no node fits: nodeSelector zone=b | 0
          1 | 1 | nodeName: w2 | nodeName w2 allows only w2 | nodeName w2 | 0
          1 | 1 | affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: zone, operator: In, values: [b]}]}]}}} | nodeAffinity zone | bring back w2 | 0
          1 | 1 | affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/os, labelSelector: {matchLabels: {app: app}}}]}} | anti-affinity rules (w1) | bring back w2 | 0
          1 | 3 | '' | Insufficient cpu (w1) | bring back w2 | 0
          1 | 3 | priorityClassName: high | wait, or | Running on w1 | 1
          2 | 1500m | '' | not all replacements fit | Insufficient cpu | 1
          """)
  void waitingIsAdvisedOnlyIfAPodReturns(
      int replicas, String cpu, String spec, String before, String after, int running)
      throws ScenarioException {
    // The pods of "app" start on w2, and "other" takes two of the four CPUs of w1.
    String text =
        """
        scenario: 1
        name: advice
        cluster: {orchestrator: kubernetes, managers: 1, workers: {count: 2, zones: [a, b]}}
        files:
          app.yaml: |
            ---
            {apiVersion: v1, kind: Pod, metadata: {name: other}, spec: {nodeName: w1,
             containers: [{name: a, image: nginx, resources: {requests: {cpu: 2}}}]}}
            ---
            {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: high}, value: 9}
            ---
            {apiVersion: apps/v1, kind: Deployment, metadata: {name: app}, spec: {replicas: %s,
             selector: {matchLabels: {app: app}}, template: {metadata: {labels: {app: app}}, spec: {
             tolerations: [{operator: Exists, effect: NoExecute, tolerationSeconds: 30}],
             containers: [{name: a, image: nginx, resources: {requests: {cpu: %s}}}], %s}}}}
        steps:
          - {at: 4s, kubectl: cordon w1}
          - {at: 5s, kubectl: apply -f app.yaml}
          - {at: 15s, kubectl: uncordon w1}
          - {at: 20s, crash: w2}
          - {at: 25s, explain: app, shows: "%4$s"}
          - {at: 25s, explain: w2, shows: "%4$s"}
          - {at: 85s, explain: app}
          - {at: 150s, explain: app, shows: "%5$s"}
        expect: {at: [{time: 150s, that: running(app) == %6$s}]}
        """
            .formatted(replicas, cpu, spec, before, after, running);
    var lines = new StringBuilder();

    KubeRun run =
        KubeRun.of(
            KubeRun.READER.read("advice", text),
            RunOptions.DEFAULT.loggedTo(line -> lines.append(line.text()).append('\n')));

    String log = lines.toString();
    assertEquals(List.of(), run.failures());
    assertEquals(running == 0, log.contains("waiting does not help"), log);
    assertEquals(running > 0, log.contains("to change: wait"), log);
    assertEquals(running > 0, log.contains("shorter toleration"), log);
  }
}
