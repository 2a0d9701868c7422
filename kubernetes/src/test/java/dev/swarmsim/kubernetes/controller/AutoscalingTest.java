package dev.swarmsim.kubernetes.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.SimAnnotations;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.ApiView;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the arithmetic of an autoscaler whose target is half of the requested CPU. */
class AutoscalingTest {
  private static List<Tree> pods(int ready, int unready, String load) {
    Tree pod =
        ApiKind.POD
            .named("default", "web")
            .withAnnotation(SimAnnotations.CPU_LOAD, load)
            .with("status.phase", "Running")
            .plus(
                "spec.containers",
                Tree.of("name", "c")
                    .with("resources.requests.cpu", "200m")
                    .with("resources.limits.cpu", "1"));
    return Stream.concat(
            Collections.nCopies(ready, Conditions.set(pod, Conditions.of("Ready", true, "", ""), 0))
                .stream(),
            Collections.nCopies(unready, pod).stream())
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "4, 0, 200m, 8",
    "4, 0, 50m, 2",
    "4, 0, 108m, 4",
    "4, 0, 120m, 5",
    "1, 0, 9, 10",
    "1, 3, 200m, 4",
    "2, 2, 400m, 8"
  })
  void replicasFollowTheRatioOfLoadAndTarget(int ready, int unready, String load, long replicas) {
    assertEquals(
        replicas,
        MetricReading.of(
                ApiView.cpuMetric(50),
                pods(ready, unready, load),
                ready + unready,
                new PodUsage(new ObjectCache()))
            .replicas());
  }

  @Test
  void sizeFallsOnlyAfterFiveMinutes() {
    var history = new ScalingHistory(6, 0);

    assertEquals(6, history.stabilized(Tree.EMPTY, 6, 2, 299 * Times.SECOND));
    assertEquals(2, history.stabilized(Tree.EMPTY, 6, 1, 300 * Times.SECOND));
  }

  @Test
  void policyCountsTheChangesOfItsPeriod() {
    Tree behavior =
        Tree.EMPTY.plus(
            "scaleUp.policies", Tree.of("type", "Pods", "value", 3, "periodSeconds", 60));
    var history = new ScalingHistory(2, 0);
    history.changed(2, 0);

    assertEquals(5, history.limit(behavior, true, 4, 59 * Times.SECOND));
    assertEquals(7, history.limit(behavior, true, 4, 60 * Times.SECOND));
    assertEquals(
        4,
        history.limit(
            behavior.with("scaleUp.selectPolicy", "Disabled"), true, 4, 60 * Times.SECOND));
  }
}
