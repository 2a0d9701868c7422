package dev.swarmsim.kubernetes.controller;

import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.table.AutoscalerTargets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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

  /** For this long after its start, the CPU of a pod counts only while it is ready. */
  private static final long STARTING_NANOS = 5 * Times.MINUTE;

  /** A pod whose readiness has not changed since this long after its start was never ready. */
  private static final long FIRST_READINESS_NANOS = 30 * Times.SECOND;

  /** The load and the requests of some pods, in thousandths. */
  private record Load(long pods, long used, long requested) {
    static final Load NONE = new Load(0, 0, 0);

    Load plus(Load other) {
      return new Load(pods + other.pods, used + other.used, requested + other.requested);
    }

    long percent() {
      return (long) (100.0 * (double) used / (double) requested);
    }
  }

  /** A metric of a resource, whose target is a share of the requests or else an amount. */
  private record Source(Tree tree, String resource, boolean relative) {
    long target() {
      return relative
          ? tree.number("target.averageUtilization")
          : Quantity.parse(tree.text("target.averageValue")).millis();
    }

    double ratio(Load load) {
      long value = relative ? load.percent() : load.used() / load.pods();
      return (double) value / (double) target();
    }

    List<Tree> containers(Tree pod) {
      return Stream.concat(
              pod.trees("spec.containers").stream(),
              pod.trees("spec.initContainers").stream().filter(Pods::isSidecar))
          .filter(one -> tree.text("container", one.text("name")).equals(one.text("name")))
          .toList();
    }

    String request(Tree container) {
      return container.tree("resources.requests").value(resource);
    }

    boolean isMeasured(Tree pod) {
      return PodUsage.isMeasured(pod) && !containers(pod).isEmpty();
    }

    Load load(Tree pod, long used) {
      return new Load(
          1,
          used,
          containers(pod).stream().mapToLong(one -> Quantity.parse(request(one)).millis()).sum());
    }

    MetricReading failed(String error) {
      return new MetricReading(
          Tree.EMPTY,
          0,
          "",
          "failed to get " + resource + (relative ? " utilization: " : " usage: ") + error);
    }
  }

  /** Reads a metric of the selected pods of a workload that has a number of replicas. */
  static MetricReading of(
      Tree metric, List<Tree> pods, long current, PodUsage usage, long nowNanos) {
    Tree given = AutoscalerTargets.source(metric);
    var source = new Source(given, given.text("name"), given.has("target.averageUtilization"));
    if (!source.resource().matches("cpu|memory")) {
      return new MetricReading(Tree.EMPTY, 0, "", "swarmsim has only metrics of CPU and memory");
    } else if (pods.stream().noneMatch(PodUsage::isMeasured)) {
      return source.failed(
          "unable to get metrics for resource "
              + source.resource()
              + ": no metrics returned from resource metrics API");
    }
    Load measured = Load.NONE;
    Load unready = Load.NONE;
    Load missing = Load.NONE;
    for (Tree pod : pods) {
      if (pod.isDeleting() || Pods.phase(pod).equals("Failed")) {
        continue;
      }
      if (!source.isMeasured(pod) && !Pods.phase(pod).equals("Pending")) {
        missing = missing.plus(source.load(pod, 0));
      } else if (!source.isMeasured(pod)
          || (source.resource().equals("cpu") && isStarting(pod, nowNanos))) {
        unready = unready.plus(source.load(pod, 0));
      } else {
        boolean loaded = source.containers(pod).contains(pod.trees("spec.containers").getFirst());
        measured =
            measured.plus(source.load(pod, loaded ? usage.millis(pod, source.resource()) : 0));
      }
    }
    Optional<String> problem = problem(source, pods, measured);
    return problem.isPresent()
        ? source.failed(problem.get())
        : new MetricReading(
            status(metric, source, measured),
            replicas(source, current, measured, unready, missing),
            description(source),
            "");
  }

  private static boolean isStarting(Tree pod, long nowNanos) {
    long startNanos = Times.parse(pod.text("status.startTime"));
    long changedNanos = Times.parse(Conditions.find(pod, "Ready").text("lastTransitionTime"));
    return !Pods.isReady(pod)
        && (nowNanos < startNanos + STARTING_NANOS
            || changedNanos < startNanos + FIRST_READINESS_NANOS);
  }

  private static Optional<String> problem(Source source, List<Tree> pods, Load measured) {
    if (measured.pods() == 0) {
      return Optional.of("did not receive metrics for targeted pods (pods might be unready)");
    } else if (!source.relative()) {
      return Optional.empty();
    }
    for (Tree pod : pods) {
      for (Tree container : source.containers(pod)) {
        if (source.request(container).isEmpty()) {
          return Optional.of(
              "missing request for %s in container %s of Pod %s"
                  .formatted(source.resource(), container.text("name"), pod.name()));
        }
      }
    }
    return Optional.of("no metrics returned matched known pods")
        .filter(_ -> measured.requested() == 0);
  }

  /**
   * Returns the size for a load. Pods without a usable metric damp the change: they count as idle
   * when the load is high, and those without any metric as fully used when it is low.
   */
  private static long replicas(
      Source source, long current, Load measured, Load unready, Load missing) {
    double first = source.ratio(measured);
    Load all = measured;
    if (first > 1) {
      all = measured.plus(unready).plus(missing);
    } else if (first < 1) {
      long assumed =
          source.relative()
              ? missing.requested() * Math.max(100, source.target()) / 100
              : missing.pods() * source.target();
      all = measured.plus(new Load(missing.pods(), assumed, missing.requested()));
    }
    double ratio = source.ratio(all);
    long replicas = (long) Math.ceil(ratio * (double) all.pods());
    if (ratio >= 1 - TOLERANCE && ratio <= 1 + TOLERANCE) {
      return current;
    } else if (all.equals(measured)) {
      return replicas;
    } else if (first > 1) {
      return ratio > 1 ? Math.max(current, replicas) : current;
    }
    return ratio < 1 ? Math.min(current, replicas) : current;
  }

  private static Tree status(Tree metric, Source source, Load measured) {
    Quantity average =
        new Quantity(
            Quantity.ofMillis(measured.used() / measured.pods()).amount(),
            source.resource().equals("memory")
                ? Quantity.Notation.BINARY
                : Quantity.Notation.DECIMAL);
    return Tree.of(
        "type",
        metric.get("type"),
        source.tree().has("container") ? "containerResource" : "resource",
        source
            .tree()
            .without("target")
            .with("current.averageValue", average.toString())
            .with("current.averageUtilization", source.relative() ? measured.percent() : null));
  }

  private static String description(Source source) {
    return source.resource()
        + (source.relative() && source.tree().has("container") ? " container" : "")
        + " resource"
        + (source.relative() ? " utilization (percentage of request)" : "");
  }
}
