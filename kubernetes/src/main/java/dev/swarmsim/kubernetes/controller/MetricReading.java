package dev.swarmsim.kubernetes.controller;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.table.AutoscalerTargets;
import java.util.List;

/**
 * What one metric of an autoscaler says (Kubernetes, {@code podautoscaler/replica_calculator.go}).
 *
 * @param status the item of {@code currentMetrics}
 * @param replicas how many pods would bring the metric to its target
 * @param error why it cannot be read; empty if it can
 */
record MetricReading(Tree status, long replicas, String description, String error) {
  /** A ratio to the target that is this close to 1 changes nothing. */
  private static final double TOLERANCE = 0.1;

  private static MetricReading failed(String error) {
    return new MetricReading(Tree.EMPTY, 0, "", error);
  }

  /** Reads a metric of the active pods of a workload that has a number of replicas. */
  static MetricReading of(Tree metric, List<Tree> pods, long current, PodUsage usage) {
    Tree source = AutoscalerTargets.source(metric);
    String resource = source.text("name");
    if (!resource.matches("cpu|memory")) {
      return failed("swarmsim has only metrics of CPU and memory");
    }
    boolean relative = source.has("target.averageUtilization");
    String prefix = "failed to get " + resource + (relative ? " utilization: " : " usage: ");
    long used = 0;
    long requested = 0;
    long requestedByAll = 0;
    int measured = 0;
    for (Tree pod : pods) {
      long request = 0;
      for (Tree container : Pods.allContainers(pod)) {
        if (counts(source, pod, container)) {
          String amount = container.tree("resources.requests").value(resource);
          if (relative && amount.isEmpty()) {
            return failed(
                prefix
                    + "missing request for %s in container %s of Pod %s"
                        .formatted(resource, container.text("name"), pod.name()));
          }
          request += Quantity.parse(amount).millis();
        }
      }
      requestedByAll += request;
      if (PodUsage.isMeasured(pod) && (Pods.isReady(pod) || resource.equals("memory"))) {
        measured++;
        requested += request;
        used +=
            counts(source, pod, pod.trees("spec.containers").getFirst())
                ? usage.millis(pod, resource)
                : 0;
      }
    }
    if (measured == 0 || (relative && requested == 0)) {
      return failed(prefix + "did not receive metrics for targeted pods (pods might be unready)");
    }
    double target =
        relative
            ? source.number("target.averageUtilization")
            : Quantity.parse(source.text("target.averageValue")).millis();
    long value = relative ? (long) (100.0 * used / requested) : used / measured;
    // Pods that are not ready count as idle if that prevents scaling up further.
    boolean damped = value > target && measured < pods.size();
    double ratio =
        (!damped ? value : relative ? (long) (100.0 * used / requestedByAll) : used / pods.size())
            / target;
    long replicas =
        Math.abs(ratio - 1) <= TOLERANCE
            ? current
            : (long) Math.ceil(ratio * (damped ? pods.size() : measured));
    Tree reading =
        source
            .without("target")
            .put(
                "current",
                Tree.of(
                    "averageUtilization",
                    relative ? value : null,
                    "averageValue",
                    Quantity.ofMillis(used / measured).toString()));
    return new MetricReading(
        Tree.of(
            "type",
            metric.get("type"),
            source.has("container") ? "containerResource" : "resource",
            reading),
        damped ? Math.max(current, ratio < 1 ? 0 : replicas) : replicas,
        resource + " resource" + (relative ? " utilization (percentage of request)" : ""),
        "");
  }

  private static boolean counts(Tree source, Tree pod, Tree container) {
    return source.has("container")
        ? source.text("container").equals(container.text("name"))
        : Pods.isSidecar(container) || pod.trees("spec.containers").contains(container);
  }
}
