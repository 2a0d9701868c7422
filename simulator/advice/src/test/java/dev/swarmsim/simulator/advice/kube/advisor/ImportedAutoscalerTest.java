package dev.swarmsim.simulator.advice.kube.advisor;

import static dev.swarmsim.simulator.advice.kube.advisor.Questions.copy;
import static dev.swarmsim.simulator.advice.kube.advisor.Questions.plan;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeRehearsal;
import dev.swarmsim.simulator.advice.kube.rehearsal.TestClusters;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An imported autoscaler keeps its limits, and between them the replicas that it finds. */
class ImportedAutoscalerTest {
  private static final String WEB =
      TestClusters.deployment("web", 4, "100m", "")
          + """
          ---
          apiVersion: autoscaling/v2
          kind: HorizontalPodAutoscaler
          metadata: {name: web}
          spec:
            minReplicas: 3
            maxReplicas: 6
            scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
            metrics:
              - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}
              - {type: Pods, pods: {metric: {name: requests}, target: {type: AverageValue, averageValue: 10}}}
          """;

  private static final String TWO_RESOURCES =
      WEB.replace("Pods, pods: {metric: {name: requests}", "Resource, resource: {name: memory");

  private static int replicasAfter(String manifests, String command) {
    KubeRehearsal copy = copy(manifests);
    assertEquals(0, copy.kubectl(List.of(command.split(" ")), Map.of()).exitCode());
    copy.pass(10 * Times.MINUTE);
    Tree web = copy.state().objects().find(ApiKind.DEPLOYMENT, "default/web").orElseThrow();
    return web.count("status.readyReplicas");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          get hpa                                             | 4
          delete pods --all                                   | 4
          rollout restart deployment/web                      | 4
          scale deployment/web --replicas 5                   | 5
          scale deployment/web --replicas 1                   | 3
          scale deployment/web --replicas 8                   | 6
          scale deployment/web --replicas 0                   | 0
          patch hpa/web -p {"spec":{"minReplicas":1}}         | 4
          patch hpa/web -p {"spec":{"minReplicas":5}}         | 5
          annotate deployment/web swarmsim.dev/cpu-load=250m  | 5
          annotate deployment/web swarmsim.dev/cpu-load=10m   | 3
          annotate pods --all swarmsim.dev/cpu-load=10m       | 3
          """)
  void onlyALimitOrAStatedLoadChangesTheReplicas(String command, int replicas) {
    assertEquals(replicas, replicasAfter(TWO_RESOURCES, command));
  }

  @Test
  void loadThatNoMetricMeasuresChangesNothing() {
    String onlyCpu = WEB.replaceFirst(".*type: Pods.*", "");

    assertEquals(4, replicasAfter(onlyCpu, "annotate deployment/web swarmsim.dev/memory-load=1Mi"));
  }

  @Test
  void planNamesAWorkloadThatFallsBelowTheMinimum() {
    Advice advice = plan(copy(WEB), WEB.replace("replicas: 4", "replicas: 1"));

    assertEquals(
        "0 to add, 1 to change, 0 to remove. default/web falls from 4 to 1 replica, below its"
            + " autoscaler's minimum of 3.",
        advice.verdict());
  }

  @ParameterizedTest
  @CsvSource({"'replicas: 4', 'replicas: 3'", "'minReplicas: 3', 'minReplicas: 5'"})
  void planIsSilentIfNothingFallsBelowIt(String old, String changed) {
    Advice advice = plan(copy(WEB), WEB.replace(old, changed));

    assertFalse(advice.verdict().contains("minimum"), advice.verdict());
  }
}
