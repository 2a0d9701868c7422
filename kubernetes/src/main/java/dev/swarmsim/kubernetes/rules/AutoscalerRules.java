package dev.swarmsim.kubernetes.rules;

import dev.swarmsim.kubernetes.api.FieldErrors;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.ApiView;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The rules of a horizontal pod autoscaler. */
final class AutoscalerRules implements KindRules {
  private static final List<String> SOURCES =
      List.of("object", "external", "pods", "resource", "containerResource");
  private static final Tree DOUBLES = Tree.of("type", "Percent", "value", 100, "periodSeconds", 15);
  private static final Tree UP =
      Tree.of(
          "stabilizationWindowSeconds",
          0,
          "selectPolicy",
          "Max",
          "policies",
          List.of(DOUBLES.put("type", "Pods").put("value", 4), DOUBLES));
  private static final Tree DOWN = Tree.of("selectPolicy", "Max", "policies", List.of(DOUBLES));

  @Override
  public Tree defaults(Tree scaler) {
    return scaler
        .withDefault("spec.minReplicas", 1)
        .withDefault("spec.metrics", List.of(ApiView.cpuMetric(80)))
        .edit(
            "spec.behavior",
            behavior ->
                Tree.of(
                    "scaleUp",
                    UP.putAll(behavior.tree("scaleUp")),
                    "scaleDown",
                    DOWN.putAll(behavior.tree("scaleDown"))));
  }

  @Override
  public void validate(Part whole, Tree old, Context context) {
    check(whole.tree(), old, whole.errors());
    SchemaRules.check(ApiKind.AUTOSCALER.type(), whole);
  }

  private void check(Tree scaler, Tree old, FieldErrors errors) {
    Tree spec = scaler.tree("spec");
    if (spec.number("minReplicas") < 1) {
      errors.invalid(
          "spec.minReplicas", spec.number("minReplicas"), "must be greater than or equal to 1");
    }
    if (spec.number("maxReplicas") < 1) {
      errors.invalid("spec.maxReplicas", spec.number("maxReplicas"), "must be greater than 0");
    }
    if (spec.number("maxReplicas") < spec.number("minReplicas")) {
      errors.invalid(
          "spec.maxReplicas",
          spec.number("maxReplicas"),
          "must be greater than or equal to `minReplicas`");
    }
    Part target = Part.of(scaler, errors).at("spec.scaleTargetRef");
    checkReference(target);
    Tree before = old.tree("spec.scaleTargetRef");
    if (old.isEmpty() || target.changes("apiVersion", before) || target.changes("kind", before)) {
      Part version = target.at("apiVersion").asText();
      version.invalidIf(
          version.text().matches("(?s).*/.*/.*"),
          "unexpected GroupVersion string: " + version.text());
      version.invalidIf(
          version.text().matches("/?[^/]*") && !target.at("kind").is("ReplicationController"),
          "apiVersion must specify API group");
    }
    Part.of(scaler, errors).each("spec.metrics", AutoscalerRules::checkMetric);
    Part.of(scaler, errors)
        .at("spec.metrics")
        .forbiddenIf(
            spec.number("minReplicas") == 0
                && spec.trees("metrics").stream()
                    .noneMatch(metric -> metric.text("type").matches("Object|External")),
            "must specify at least one Object or External metric to support scaling to zero"
                + " replicas");
    spec.tree("behavior")
        .keys()
        .forEach(
            way -> checkScaling("spec.behavior." + way, spec.tree("behavior").tree(way), errors));
  }

  @Override
  public void validateStatus(Part status, Tree old) {
    status.notNegative("currentReplicas", "desiredReplicas");
  }

  private static void checkReference(Part reference) {
    reference.at("kind").requiredAs(NameRules::pathSegment);
    reference.at("name").requiredAs(NameRules::pathSegment);
  }

  private static void checkMetric(Part metric) {
    Part type = metric.at("type");
    type.required("must specify a metric source type");
    type.oneOf("ContainerResource", "External", "Object", "Pods", "Resource");
    List<String> given = SOURCES.stream().filter(metric::has).toList();
    given.stream().limit(1).forEach(source -> checkSource(source, metric.at(source)));
    for (String source : SOURCES) {
      if (type.is(Character.toUpperCase(source.charAt(0)) + source.substring(1))) {
        metric.at(source).required("must populate information for the given metric source");
      } else {
        metric.at(source).absentIf(given.size() > 1, "must populate the given metric source only");
      }
    }
  }

  private static void checkSource(String kind, Part source) {
    boolean ofResource = kind.endsWith("esource");
    if (kind.equals("object")) {
      checkReference(source.at("describedObject"));
    }
    if (ofResource) {
      source.at("name").required("must specify a resource name");
    } else if (source.at("metric.name").required("must specify a metric name")) {
      source.at("metric.name").matches(NameRules::pathSegment);
    }
    if (kind.equals("containerResource")
        && source.at("container").required("must specify a container")) {
      source.at("container").matches(NameRules::label);
    }
    Part target = source.at("target");
    checkTarget(target);
    Part average = target.at("averageValue");
    if (ofResource) {
      target
          .at("averageUtilization")
          .requiredIf(
              !target.has("averageUtilization") && !average.isSet(),
              "must set either a target raw value or a target utilization");
      average.absentIf(
          target.has("averageUtilization"),
          "may not set both a target raw value and a target utilization");
    } else if (kind.equals("pods")) {
      average.required("must specify a positive target averageValue");
    } else if (kind.equals("object")) {
      average.requiredIf(
          !target.has("value") && !average.isSet(),
          "must set either a target value or averageValue");
    } else {
      average.requiredIf(
          !target.has("value") && !average.isSet(),
          "must set either a target value for metric or a per-pod target");
      target
          .at("value")
          .absentIf(
              average.isSet(), "may not set both a target value for metric and a per-pod target");
    }
  }

  private static void checkTarget(Part target) {
    Part type = target.at("type").asText();
    type.required("must specify a metric target type");
    type.invalidIf(
        !type.text().matches("Utilization|Value|AverageValue"),
        "must be either Utilization, Value, or AverageValue");
    for (String field : List.of("value", "averageValue")) {
      target.ifSet(
          field,
          amount -> amount.invalidIf(amount.quantity().amount().signum() <= 0, "must be positive"));
    }
    target.ifSet("averageUtilization", share -> share.positive("must be greater than 0"));
  }

  private static void checkScaling(String path, Tree rules, FieldErrors errors) {
    Part window = Part.named(path, rules, errors).at("stabilizationWindowSeconds");
    window.invalidIf(window.number() < 0, "must be greater than or equal to zero");
    if (rules.number("stabilizationWindowSeconds") > 3600) {
      errors.invalid(
          path + ".stabilizationWindowSeconds",
          rules.get("stabilizationWindowSeconds"),
          "must be less than or equal to 3600");
    }
    errors.oneOf(
        path + ".selectPolicy", rules.text("selectPolicy"), List.of("Disabled", "Max", "Min"));
    PodSpecRules.each(
        path,
        rules,
        "policies",
        (at, policy) -> {
          errors.oneOf(at + ".type", policy.text("type"), List.of("Percent", "Pods"));
          Stream.of("value", "periodSeconds")
              .filter(field -> policy.number(field) <= 0)
              .forEach(field ->
                  errors.invalid(
                      at + "." + field, policy.number(field), "must be greater than zero"));
          if (policy.number("periodSeconds") > 1800) {
            errors.invalid(
                at + ".periodSeconds",
                policy.get("periodSeconds"),
                "must be less than or equal to 1800");
          }
        });
  }

  @Override
  public List<String> warnings(Tree scaler) {
    var warnings =
        new ArrayList<>(
            IgnoredFields.among(
                "spec",
                scaler.tree("spec"),
                List.of("behavior.scaleUp.tolerance", "behavior.scaleDown.tolerance")));
    if (scaler.trees("spec.metrics").stream()
        .anyMatch(metric -> !metric.text("type").endsWith("Resource"))) {
      warnings.add("swarmsim has only metrics of CPU and memory; the others stay <unknown>");
    }
    return warnings;
  }
}
