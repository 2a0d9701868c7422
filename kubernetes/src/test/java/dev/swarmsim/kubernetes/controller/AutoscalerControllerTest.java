package dev.swarmsim.kubernetes.controller;

import static dev.swarmsim.kubernetes.controller.Workloads.assertHas;
import static dev.swarmsim.kubernetes.controller.Workloads.conditions;
import static dev.swarmsim.kubernetes.controller.Workloads.failing;
import static dev.swarmsim.kubernetes.controller.Workloads.pod;
import static dev.swarmsim.kubernetes.controller.Workloads.reasons;
import static dev.swarmsim.kubernetes.controller.Workloads.workload;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.object.Yaml;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks autoscalers. Each pod requests 200m of CPU and 100Mi of memory, and the target is half of
 * that CPU unless a test says otherwise.
 */
class AutoscalerControllerTest {
  private static final ApiKind KIND = ApiKind.AUTOSCALER;
  private static final String KEY = "default/web";
  private static final String CPU =
      "{type: Resource, resource: {name: cpu, target: {averageUtilization: 50}}}";
  private static final String OTHER =
      "{type: Pods, pods: {metric: {name: qps}, target: {averageValue: '1'}}}";

  private final Sync sync = new Sync(new AutoscalerController(_ -> false));

  private static Tree scaler(String spec) {
    Tree defaults =
        Workloads.fields(
            "maxReplicas: 99, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, metrics: [%s]"
                .formatted(CPU));
    return Sync.object(KIND, "web", "").put("spec", defaults.putAll(Workloads.fields(spec)));
  }

  private static Tree target(long replicas) {
    return workload(ApiKind.DEPLOYMENT, "replicas: " + replicas);
  }

  /** Returns pods from words that begin with their number, such as {@code 3 cpu=1, 1 pending}. */
  private static List<Tree> loaded(String cell) {
    var all = new ArrayList<Tree>();
    for (String item : Workloads.items(cell)) {
      String[] parts = item.split(" ", 2);
      for (int i = Integer.parseInt(parts[0]); i > 0; i--) {
        all.add(
            pod(target(0), "p" + all.size() + " " + parts[1])
                .edit(
                    "spec.containers",
                    one ->
                        one.with("resources.requests", Tree.of("cpu", "200m", "memory", "100Mi"))));
      }
    }
    return all;
  }

  private static MetricReading read(String metric, List<Tree> all, long current) {
    return MetricReading.of(
        Yaml.tree(metric), all, current, new PodUsage(new ObjectCache()), Sync.START_NANOS);
  }

  /** Returns the first decision, once its status is planned. */
  private Sync decide(Tree scaler, long replicas, String cell) {
    sync.given(scaler, target(replicas)).given(loaded(cell)).run(KEY);
    return next(15);
  }

  private Sync next(long seconds) {
    return sync.pass(seconds).run(KEY).succeed();
  }

  /** Returns the size that the last decision has written; null if it has written none. */
  private Long size() {
    return sync.requests(ApiRequest.Verb.UPDATE, ApiKind.DEPLOYMENT).stream()
        .map(one -> one.tree().number("spec.replicas"))
        .findFirst()
        .orElse(null);
  }

  private Tree status() {
    return (size() == null ? sync : sync.run(KEY)).status(KIND);
  }

  private static String reason(Tree status, String type) {
    return Conditions.find(Tree.of("status", status), type).text("reason", null);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          4  | 4 cpu=200m                                       | 8
          4  | 4 cpu=50m                                        | 2
          4  | 4 cpu=110m                                       | 4
          4  | 4 cpu=112m                                       | 5
          20 | 20 cpu=90m                                       | 20
          20 | 20 cpu=89m                                       | 18
          4  | 2 cpu=120m                                       | 3
          4  | 2 cpu=400m, 2 pending                            | 8
          4  | 1 cpu=200m, 3 pending                            | 4
          4  | 2 cpu=210m, 2 pending                            | 4
          9  | 2 cpu=400m, 2 pending                            | 9
          4  | 2 cpu=50m, 2 pending                             | 1
          4  | 2 cpu=100m, 2 pending                            | 4
          4  | 2 cpu=200m, 1 failed, 1 cpu=9 deleting           | 4
          4  | 3 cpu=0, 1 succeeded                             | 2
          4  | 2 cpu=50m, 2 succeeded                           | 4
          2  | 7 cpu=0, 2 succeeded                             | 2
          4  | 2 cpu=400m, 2 succeeded                          | 8
          2  | 2 cpu=100m, 2 succeeded                          | 2
          2  | 1 cpu=100m, 1 cpu=900m unready age=299 since=1   | 2
          2  | 1 cpu=100m, 1 cpu=900m unready age=300 since=271 | 2
          2  | 1 cpu=100m, 1 cpu=900m unready age=300 since=270 | 10
          """)
  void replicasFollowTheRatioOfLoadAndTarget(long current, String cell, long expected) {
    assertEquals(expected, read(CPU, loaded(cell), current).replicas());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          name: cpu, target: {averageValue: 100m} | 4 cpu=150m | 6 | 150m | cpu resource
          name: cpu, target: {averageValue: 100m} | 2 cpu=10m, 2 succeeded | 3 | 10m | cpu resource
          name: cpu, target: {averageUtilization: 300} | 3 cpu=0, 2 succeeded | 2 | 0 | cpu resource utilization (percentage of request)
          name: memory, target: {averageValue: 32Mi} | 4 memory=64Mi unready | 8 | 64Mi | memory resource
          name: cpu, container: c, target: {averageValue: 100m} | 4 cpu=150m | 6 | 150m | cpu resource
          name: cpu, container: c, target: {averageUtilization: 50} | 4 cpu=150m sidecar-restarts=0 | 6 | 150m | cpu container resource utilization (percentage of request)
          name: cpu, container: sidecar-restarts, target: {averageValue: 1m} | 4 cpu=1 sidecar-restarts=0 | 0 | 0 | cpu resource
          """)
  void metricIsAShareOrAnAmountOfAPodOrAContainer(
      String source, String cell, long replicas, String average, String description) {
    String field = source.contains("container:") ? "containerResource" : "resource";
    String type = source.contains("container:") ? "ContainerResource" : "Resource";

    MetricReading reading =
        read("{type: %s, %s: {%s}}".formatted(type, field, source), loaded(cell), 4);

    assertEquals(replicas, reading.replicas());
    assertEquals(average, reading.status().text(field + ".current.averageValue"));
    assertEquals(
        source.contains("Utilization"),
        reading.status().has(field + ".current.averageUtilization"));
    assertEquals(description, reading.description());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 pending | unable to get metrics for resource cpu: no metrics returned from resource metrics API
          1 unready | did not receive metrics for targeted pods (pods might be unready)
          1 cpu=1, 1 failed sidecar-restarts=0 | missing request for cpu in container sidecar-restarts of Pod p1
          1 init-restarts=0 |
          """)
  void unreadableMetricSaysWhy(String cell, String error) {
    assertEquals(
        error == null ? "" : "failed to get cpu utilization: " + error,
        read(CPU, loaded(cell), 1).error());
  }

  @Test
  void requestOfZeroHasNoUtilization() {
    Tree pod =
        loaded("1 cpu=1")
            .getFirst()
            .edit("spec.containers", one -> one.with("resources.requests.cpu", "0"));

    assertEquals(
        "failed to get cpu utilization: no metrics returned matched known pods",
        read(CPU, List.of(pod), 1).error());
  }

  @Test
  void decisionsComeEvery15SecondsAfterTheFirstSight() {
    assertEquals(
        List.of(KEY), sync.given(scaler(""), target(1)).given(loaded("1 cpu=200m")).takeQueued());
    assertEquals(List.of(), sync.run(KEY).summary());
    assertEquals(Times.SECOND, next(14).againNanos());
    assertEquals(null, size());

    assertEquals(List.of("UPDATE deployments web/scale"), next(1).summary());
    assertEquals(0, sync.againNanos());
    assertHas(
        "currentReplicas: 1, desiredReplicas: 2, lastScaleTime: '%s'".formatted(Sync.ago(-15)),
        status());
    assertEquals(15 * Times.SECOND, sync.againNanos());
    assertEquals(List.of(), sync.run(KEY).summary());
    assertEquals(List.of(), sync.given(scaler("minReplicas: 2")).takeQueued());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
           | 2 | 2 cpu=100m |  | ReadyForNewScale | DesiredWithinRange |
           | 2 | 2 cpu=150m | 3 | SucceededRescale | DesiredWithinRange | cpu resource utilization (percentage of request) above target
           | 1 | 1 cpu=9 | 4 | SucceededRescale | ScaleUpLimit |
           | 3 | 3 cpu=9 | 6 | SucceededRescale | ScaleUpLimit |
          maxReplicas: 6 | 3 | 3 cpu=9 | 6 | SucceededRescale | TooManyReplicas |
           | 4 | 4 cpu=10m |  | ScaleDownStabilized | DesiredWithinRange |
          maxReplicas: 3 | 5 |  | 3 | SucceededRescale |  | Current number of replicas above Spec.MaxReplicas
          minReplicas: 3 | 1 |  | 3 | SucceededRescale |  | Current number of replicas below Spec.MinReplicas
           | 0 |  |  | SucceededGetScale |  |
          behavior: {} | 2 | 2 cpu=9 | 6 | SucceededRescale | ScaleUpLimit |
          behavior: {scaleUp: {selectPolicy: Min}} | 2 | 2 cpu=9 | 4 | SucceededRescale | ScaleUpLimit |
          behavior: {scaleUp: {selectPolicy: Disabled}} | 2 | 2 cpu=9 |  | ReadyForNewScale | ScaleUpLimit |
          behavior: {scaleUp: {stabilizationWindowSeconds: 60}} | 2 | 2 cpu=9 |  | ScaleUpStabilized | DesiredWithinRange |
          behavior: {scaleDown: {stabilizationWindowSeconds: 0}} | 4 | 4 cpu=0 | 1 | SucceededRescale | TooFewReplicas | All metrics below target
          behavior: {scaleDown: {stabilizationWindowSeconds: 0, selectPolicy: Disabled}} | 4 | 4 cpu=0 |  | ReadyForNewScale | ScaleDownLimit |
          """)
  void decisionStaysWithinBoundsAndRates(
      String spec, long replicas, String cell, Long size, String able, String limited, String why) {
    decide(scaler(spec), replicas, cell);

    assertEquals(size, size());
    if (why != null) {
      assertEquals(
          List.of("SuccessfulRescale: New size: " + size + "; reason: " + why), sync.events());
    }
    Tree status = status();
    assertEquals(able, reason(status, "AbleToScale"));
    assertEquals(limited, reason(status, "ScalingLimited"));
    assertEquals(size == null ? replicas : size, status.number("desiredReplicas"));
  }

  @Test
  void sizeFallsOnlyAfterFiveMinutes() {
    decide(scaler(""), 4, "4 cpu=50m");

    next(285);
    assertEquals(null, size());
    next(15);
    assertEquals(2, size());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          scaleUp   | Pods    | 3  | 10 | 13 | 16
          scaleUp   | Percent | 25 | 10 | 13 | 17
          scaleUp   | Percent | 10 | 50 | 56 | 62
          scaleDown | Pods    | 3  | 10 | 7  | 4
          scaleDown | Percent | 25 | 10 | 7  | 5
          """)
  void policyCountsTheChangesOfItsPeriod(
      String way, String type, int value, long replicas, long first, long second) {
    decide(
        scaler(
            "behavior: {%s: {stabilizationWindowSeconds: 0, policies: [{type: %s, value: %d, periodSeconds: 60}]}}"
                .formatted(way, type, value)),
        replicas,
        way.equals("scaleUp") ? "1 cpu=9" : "1 cpu=0");
    assertEquals(first, size());
    sync.given(target(first)).run(KEY);

    next(45);
    assertEquals(null, size());
    next(15);
    assertEquals(second, size());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          4 cpu=200m | 8 | ValidMetricFound | FailedGetPodsMetric, SuccessfulRescale
          4 cpu=100m |  | ValidMetricFound | FailedGetPodsMetric
          4 cpu=10m |  | FailedGetPodsMetric | FailedGetPodsMetric, FailedComputeMetricsReplicas
           |  | FailedGetPodsMetric | FailedGetPodsMetric, FailedGetResourceMetric, FailedComputeMetricsReplicas
          """)
  void unknownMetricAllowsOnlyGrowth(String cell, Long size, String active, String events) {
    decide(scaler("metrics: [" + OTHER + ", " + CPU + "]"), 4, cell);

    assertEquals(size, size());
    assertEquals(events, reasons(sync));
    assertEquals(active, reason(status(), "ScalingActive"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          type: Resource, resource: {name: cpu, target: {averageValue: "1"}} | cpu resource
          type: ContainerResource, containerResource: {name: cpu, container: c, target: {averageValue: "1"}} | c container
          type: External, external: {metric: {name: queue}} | queue external
          type: Object, object: {metric: {name: qps}} | object
          """)
  void failedDecisionKeepsTheDesiredSizeAndNamesItsMetric(String metric, String subject) {
    decide(scaler("metrics: [{" + metric + "}]").with("status.desiredReplicas", 7), 4, null);

    assertHas("currentReplicas: 4, desiredReplicas: 7", status());
    assertTrue(
        sync.events()
            .getLast()
            .contains(
                "invalid metrics (1 invalid out of 1), first error is: failed to get "
                    + subject
                    + " metric value: "));
  }

  @Test
  void targetOfZeroSwitchesScalingOff() {
    assertEquals(
        "ScalingDisabled", reason(decide(scaler(""), 0, null).status(KIND), "ScalingActive"));
  }

  @Test
  void missingTargetIsReported() {
    sync.given(scaler("")).run(KEY);

    assertEquals("AbleToScale False FailedGetScale", conditions(next(15).status(KIND)));
    assertEquals(List.of("FailedGetScale: deployments.apps \"web\" not found"), sync.events());
  }

  @Test
  void targetWithoutASelectorIsReported() {
    sync.given(scaler(""), target(1).with("spec.selector", Tree.EMPTY)).run(KEY);

    assertEquals("InvalidSelector", reason(next(15).status(KIND), "ScalingActive"));
    assertEquals("SelectorRequired, FailedComputeMetricsReplicas", reasons(sync));
  }

  @Test
  void twoAutoscalersOfOnePodBothStop() {
    sync.given(scaler("").with("metadata.name", "twin").with("metadata.uid", "twin"))
        .run("default/twin");
    assertEquals(
        "ValidMetricFound",
        reason(decide(scaler(""), 1, "1 cpu=100m").status(KIND), "ScalingActive"));

    assertEquals(
        "AmbiguousSelector", reason(sync.run("default/twin").status(KIND), "ScalingActive"));
    assertEquals(
        "AmbiguousSelector: pods by selector app=web are controlled by multiple HPAs: [default/twin"
            + " default/web]",
        next(15).events().getFirst());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          403 | FailedRescale |   | FailedUpdateScale
          409 |               | 2 |
          """)
  void rejectedScaleIsReportedAndAStaleOneRetried(int code, String event, Long size, String able) {
    sync.given(scaler(""), target(1)).given(loaded("1 cpu=200m")).run(KEY).pass(15).run(KEY);

    assertEquals(event, reasons(sync.answer(failing(code, "no"))));
    assertEquals(able, reason(sync.run(KEY).status(KIND), "AbleToScale"));
    assertEquals(size, size());
  }
}
