package dev.swarmsim.kubernetes.rules;

import dev.swarmsim.kubernetes.api.FieldErrors;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Tree;
import java.util.LinkedHashSet;
import java.util.List;

/** Validates metadata, and the label selectors and conditions that many kinds share. */
public final class MetadataRules {
  private static final int MAX_ANNOTATION_BYTES = 256 << 10;
  private static final List<String> STANDARD_FINALIZERS =
      List.of("kubernetes", "orphan", "foregroundDeletion");

  private MetadataRules() {}

  /**
   * Checks an object's metadata, but for what an update leaves as it is.
   *
   * @param old empty for a new object
   */
  public static void check(Part object, Tree old, KindRules rules) {
    Part metadata = object.at("metadata");
    Tree before = old.tree("metadata");
    if (old.isEmpty()) {
      metadata.optional("generateName", NameRules.prefixOf(rules::checkName));
      if (metadata.at("name").required("name or generateName is required")) {
        metadata.at("name").matches(rules::checkName);
      }
      metadata.notNegative("generation");
    }
    if (metadata.changes("labels", before)) {
      checkLabels(metadata.at("labels"));
    }
    if (metadata.changes("annotations", before)) {
      checkAnnotations(metadata.at("annotations"));
    }
    if (metadata.changes("ownerReferences", before)) {
      checkOwners(metadata.at("ownerReferences"));
    }
    if (metadata.changes("finalizers", before)) {
      checkFinalizers(metadata.at("finalizers"), old, rules);
    }
  }

  /** Returns the problems of the key of a label, for a selector that a request names. */
  public static List<String> keyProblems(String key) {
    return NameRules.qualified(key);
  }

  /** The same for the value of a label. */
  public static List<String> valueProblems(String value) {
    return NameRules.labelValue(value);
  }

  static void checkLabels(Part labels) {
    labels
        .tree()
        .forEach((key, value) -> {
          labels.showing(key).matches(NameRules::qualified);
          labels.showing(value).matches(NameRules::labelValue);
        });
  }

  static void checkAnnotations(Part annotations) {
    long bytes = 0;
    for (String key : annotations.tree().keys()) {
      annotations.showing(key).matches(NameRules::qualifiedInAnyCase);
      bytes += key.length() + annotations.tree().value(key).length();
    }
    if (bytes > MAX_ANNOTATION_BYTES) {
      annotations.errors().tooLong(annotations.path(), MAX_ANNOTATION_BYTES);
    }
  }

  private static void checkOwners(Part owners) {
    String controller = "";
    for (Part item : owners.items()) {
      Part owner = owners.showing(item.value());
      String version = owner.text("apiVersion");
      owner
          .at("apiVersion")
          .asText()
          .invalidIf(
              version.isEmpty()
                  || version.endsWith("/")
                  || version.indexOf('/') != version.lastIndexOf('/'),
              "version must not be empty");
      for (String field : List.of("kind", "name", "uid")) {
        owner.at(field).asText().invalidIf(!owner.has(field), "must not be empty");
      }
      if (version.equals("v1") && owner.text("kind").equals("Event")) {
        owner
            .asStruct("OwnerReference")
            .invalid("/v1, Kind=Event is disallowed from being an owner");
      }
      String name = owner.text("kind") + "/" + owner.text("name");
      if (owner.flag("controller") && controller.isEmpty()) {
        controller = name;
      } else if (owner.flag("controller")) {
        owners
            .asStruct("OwnerReference")
            .invalid(
                "Only one reference can have Controller set to true. Found \"true\" in references for %s and %s"
                    .formatted(controller, name));
      }
    }
  }

  private static void checkFinalizers(Part finalizers, Tree old, KindRules rules) {
    List<String> names = finalizers.items().stream().map(Part::text).toList();
    names.forEach(name -> finalizers.showing(name).matches(NameRules::qualified));
    finalizers.invalidIf(
        names.containsAll(STANDARD_FINALIZERS.subList(1, 3)),
        "finalizer orphan and foregroundDeletion cannot be both set");
    if (old.isDeleting()) {
      List<String> added =
          names.stream().filter(one -> !Owners.hasFinalizer(old, one)).distinct().sorted().toList();
      finalizers.forbiddenIf(
          !added.isEmpty(),
          "no new finalizers can be added if the object is being deleted, found new finalizers []string{\"%s\"}"
              .formatted(String.join("\", \"", added)));
    }
    if (rules.qualifiesFinalizers(old)) {
      finalizers.items().forEach(MetadataRules::checkQualified);
    }
  }

  static boolean isQualified(String finalizer) {
    return finalizer.contains("/") || STANDARD_FINALIZERS.contains(finalizer);
  }

  static void checkQualified(Part finalizer) {
    finalizer.invalidIf(
        !isQualified(finalizer.text()),
        "name is neither a standard finalizer name nor is it fully qualified");
  }

  static void checkSelector(String path, Tree selector, FieldErrors errors) {
    checkSelector(Part.named(path, selector, errors));
  }

  static void checkSelector(Part selector) {
    selector.ifSet("matchLabels", MetadataRules::checkLabels);
    selector.each("matchExpressions", expression -> checkRequirement(expression, false, true));
  }

  /** Returns whether Kubernetes can match labels with a selector. */
  static boolean isUsable(Part selector) {
    var trial = new FieldErrors();
    checkSelector(Part.of(selector.tree(), trial));
    return trial.isEmpty();
  }

  /**
   * Checks one expression of a selector.
   *
   * @param compares whether it may have the operators Gt and Lt, as for nodes
   */
  static void checkRequirement(Part expression, boolean compares, boolean checksValues) {
    Part values = expression.at("values");
    String operator = expression.text("operator");
    if (operator.equals("In") || operator.equals("NotIn")) {
      values.required("must be specified when `operator` is 'In' or 'NotIn'");
    } else if (operator.equals("Exists") || operator.equals("DoesNotExist")) {
      values.absentIf(true, "may not be specified when `operator` is 'Exists' or 'DoesNotExist'");
    } else if (compares && (operator.equals("Gt") || operator.equals("Lt"))) {
      values.requiredIf(
          values.items().size() != 1,
          "must be specified single value when `operator` is 'Lt' or 'Gt'");
    } else {
      expression.at("operator").asText().invalid("not a valid selector operator");
    }
    expression.at("key").matches(NameRules::qualified);
    if (checksValues) {
      values.items().forEach(value -> value.matches(NameRules::labelValue));
    }
  }

  /** Checks a list of the standard type of conditions. */
  static void checkConditions(Part conditions) {
    var types = new LinkedHashSet<Object>();
    for (Part condition : conditions.items()) {
      condition.at("type").unique(types);
      condition.at("type").matches(NameRules::qualified);
      condition.at("status").oneOf("False", "True", "Unknown");
      condition
          .at("observedGeneration")
          .invalidIf(
              condition.number("observedGeneration") < 0, "must be greater than or equal to zero");
      condition.at("lastTransitionTime").required();
      condition.at("reason").requiredAs(NameRules::reason);
    }
  }

  /** Returns Kubernetes' warning about a name that becomes part of host names. */
  static List<String> hostNameAdvice(Part object, Tree old, String use) {
    List<String> problems = old.isEmpty() ? NameRules.label(object.tree().name()) : List.of();
    return problems.isEmpty()
        ? List.of()
        : List.of(
            "metadata.name: this is used in %s, which can result in surprising behavior; a DNS label is recommended: [%s]"
                .formatted(use, String.join(" ", problems)));
  }
}
