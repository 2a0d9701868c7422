package dev.swarmsim.kubernetes.schema;

import dev.swarmsim.kubernetes.object.Tree;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A second group or version in which clients read and write a stored kind. */
public enum ApiView {
  AUTOSCALER_V1(
      "autoscaling/v1 HorizontalPodAutoscaler horizontalpodautoscalers hpa",
      "all status",
      ApiKind.AUTOSCALER),
  EVENTS_V1("events.k8s.io/v1 Event events ev", "", ApiKind.EVENT);

  private static final String CPU_TARGET = "spec.targetCPUUtilizationPercentage";

  /** The stored name of each field of an event that has another. */
  private static final Tree EVENT_FIELDS =
      Tree.of(
          "regarding",
          "involvedObject",
          "note",
          "message",
          "reportingController",
          "reportingComponent",
          "deprecatedSource",
          "source",
          "deprecatedFirstTimestamp",
          "firstTimestamp",
          "deprecatedLastTimestamp",
          "lastTimestamp",
          "deprecatedCount",
          "count");

  @SuppressWarnings("ImmutableEnumChecker") // The record has only strings and unmodifiable lists.
  private final ResourceName resource;

  private final ApiKind kind;

  ApiView(String names, String traits, ApiKind kind) {
    this.resource = ResourceName.parse(names, traits);
    this.kind = kind;
  }

  /** Returns the view of a kind in an API version; empty for the stored version. */
  public static Optional<ApiView> of(ApiKind kind, String apiVersion) {
    return apiVersion.isEmpty()
        ? Optional.empty()
        : Stream.of(values())
            .filter(view -> view.kind == kind && view.resource.apiVersion().equals(apiVersion))
            .findFirst();
  }

  public ResourceName resource() {
    return resource;
  }

  public ApiKind kind() {
    return kind;
  }

  public SchemaType type() {
    return SchemaTable.type(resource.apiVersion(), resource.kind());
  }

  /** Returns a stored object in this view. */
  public Tree shown(Tree stored) {
    Tree object = stored.put("apiVersion", resource.apiVersion());
    if (this == EVENTS_V1) {
      for (String field : EVENT_FIELDS.keys()) {
        object = moved(object, EVENT_FIELDS.value(field), field);
      }
      return object;
    }
    return object
        .without("spec.metrics")
        .without("spec.behavior")
        .without("status.currentMetrics")
        .without("status.conditions")
        .with(CPU_TARGET, cpu(stored.trees("spec.metrics"), "target"))
        .with(
            "status.currentCPUUtilizationPercentage",
            cpu(stored.trees("status.currentMetrics"), "current"));
  }

  /**
   * Returns an object of this view as it is stored.
   *
   * @param old the stored version, from which it keeps what this view does not show; may be empty
   */
  public Tree stored(Tree shown, Tree old) {
    Tree object = shown;
    if (this == EVENTS_V1) {
      for (String field : EVENT_FIELDS.keys()) {
        object = moved(object, field, EVENT_FIELDS.value(field));
      }
      return object;
    }
    List<Tree> metrics =
        Stream.concat(
                old.trees("spec.metrics").stream().filter(metric -> !isCpu(metric, "target")),
                Stream.ofNullable(shown.at(CPU_TARGET)).map(ApiView::cpuMetric))
            .toList();
    return object
        .without(CPU_TARGET)
        .without("status.currentCPUUtilizationPercentage")
        .with("spec.metrics", metrics.isEmpty() ? null : metrics)
        .with("spec.behavior", old.at("spec.behavior"))
        .with("status.currentMetrics", old.at("status.currentMetrics"))
        .with("status.conditions", old.at("status.conditions"));
  }

  /** Returns a field selector of this view with the stored names. */
  public String storedSelector(String selector) {
    return this == EVENTS_V1
        ? selector
            .replaceAll("(^|,)regarding\\.", "$1involvedObject.")
            .replaceAll("(^|,)reportingController", "$1reportingComponent")
        : selector;
  }

  /** Returns an autoscaler's metric for a percentage of the requested CPU. */
  public static Tree cpuMetric(Object percent) {
    return Tree.of(
        "type",
        "Resource",
        "resource",
        Tree.of(
            "name",
            "cpu",
            "target",
            Tree.of("type", "Utilization", "averageUtilization", percent)));
  }

  private static Tree moved(Tree object, String from, String to) {
    return object.put(to, object.get(from)).put(from, null);
  }

  private static boolean isCpu(Tree metric, String part) {
    return metric.text("resource.name").equals("cpu")
        && metric.tree("resource").tree(part).has("averageUtilization");
  }

  private static Object cpu(List<Tree> metrics, String part) {
    return metrics.stream()
        .filter(metric -> isCpu(metric, part))
        .map(metric -> metric.at("resource." + part + ".averageUtilization"))
        .findFirst()
        .orElse(null);
  }
}
