package dev.swarmsim.kubernetes.table;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The column TARGETS of an autoscaler: each metric's current value and its target. */
public final class AutoscalerTargets {
  private static final int MAX_LISTED = 2;

  private AutoscalerTargets() {}

  public static String of(Tree scaler) {
    List<Tree> metrics = scaler.trees("spec.metrics");
    List<Tree> statuses = scaler.trees("status.currentMetrics");
    return IntStream.range(0, Math.min(MAX_LISTED, metrics.size()))
            .mapToObj(i ->
                of(
                    source(metrics.get(i)),
                    i < statuses.size() ? source(statuses.get(i)) : Tree.EMPTY))
            .collect(Collectors.joining(", "))
        + (metrics.size() > MAX_LISTED ? " + " + (metrics.size() - MAX_LISTED) + " more..." : "");
  }

  /** Returns the field of a metric that its type names. */
  public static Tree source(Tree metric) {
    String type = metric.text("type");
    return type.isEmpty()
        ? Tree.EMPTY
        : metric.tree(Character.toLowerCase(type.charAt(0)) + type.substring(1));
  }

  private static String of(Tree source, Tree status) {
    String field =
        Stream.of("averageUtilization", "averageValue")
            .filter(source.tree("target")::has)
            .findFirst()
            .orElse("value");
    String unit = field.equals("averageUtilization") ? "%" : "";
    Object current = status.tree("current").get(field);
    return (source.has("name") ? source.text("name") + ": " : "")
        + (current == null ? "<unknown>" : current + unit)
        + "/"
        + source.tree("target").get(field)
        + unit;
  }

  /** Returns the workload that an autoscaler scales; empty if there is none of a built-in kind. */
  public static Tree workload(Tree scaler, ObjectCache objects) {
    Tree reference = scaler.tree("spec.scaleTargetRef");
    return ApiKind.of(reference)
        .flatMap(kind -> objects.find(kind, scaler.namespace(), reference.text("name")))
        .orElse(Tree.EMPTY);
  }
}
