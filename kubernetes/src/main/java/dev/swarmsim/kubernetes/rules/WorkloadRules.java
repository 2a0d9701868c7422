package dev.swarmsim.kubernetes.rules;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.List;

/** The rules of the kinds that keep pods of a template running. */
public record WorkloadRules(ApiKind kind) implements KindRules {
  /** The annotation of a daemon set that counts its templates. */
  public static final String TEMPLATE_GENERATION = "deprecated.daemonset.template.generation";

  @Override
  public Tree defaults(Tree object) {
    Tree spec =
        object
            .tree("spec")
            .with("template.spec", PodDefaults.ofSpec(object.tree("spec.template.spec")));
    spec = kind == ApiKind.DAEMON_SET ? spec : spec.withDefault("replicas", 1);
    spec = kind == ApiKind.REPLICA_SET ? spec : spec.withDefault("revisionHistoryLimit", 10);
    return (kind == ApiKind.DAEMON_SET && object.annotations().get(TEMPLATE_GENERATION) == null
            ? object.withAnnotation(TEMPLATE_GENERATION, "0")
            : object)
        .put(
            "spec",
            switch (kind) {
              case DEPLOYMENT ->
                  rolling(spec, "strategy", Tree.of("maxSurge", "25%", "maxUnavailable", "25%"))
                      .withDefault("progressDeadlineSeconds", 600);
              case DAEMON_SET ->
                  rolling(spec, "updateStrategy", Tree.of("maxSurge", 0, "maxUnavailable", 1))
                      .edit(
                          "updateStrategy.rollingUpdate",
                          given ->
                              given.withDefault("maxSurge", 0).withDefault("maxUnavailable", 0));
              case STATEFUL_SET ->
                  (spec.has("updateStrategy.type") && !spec.has("updateStrategy.rollingUpdate")
                          ? spec
                          : rolling(spec, "updateStrategy", Tree.of("partition", 0)))
                      .withDefault("podManagementPolicy", "OrderedReady")
                      .withDefault("persistentVolumeClaimRetentionPolicy.whenDeleted", "Retain")
                      .withDefault("persistentVolumeClaimRetentionPolicy.whenScaled", "Retain")
                      .edit(
                          "volumeClaimTemplates",
                          claim ->
                              claim
                                  .withDefault("spec.volumeMode", "Filesystem")
                                  .withDefault("status.phase", "Pending"));
              default -> spec;
            });
  }

  private static Tree rolling(Tree spec, String field, Tree defaults) {
    Tree strategy = spec.tree(field).withDefault("type", "RollingUpdate");
    return spec.put(
        field,
        strategy.text("type").equals("RollingUpdate")
            ? strategy.put(
                "rollingUpdate", PodDefaults.filled(strategy.tree("rollingUpdate"), defaults))
            : strategy);
  }

  @Override
  public Tree admit(Tree object, Context context) {
    return kind == ApiKind.DAEMON_SET ? object.withAnnotation(TEMPLATE_GENERATION, "1") : object;
  }

  @Override
  public Tree admitUpdate(Tree object, Tree old, Context context) {
    if (kind != ApiKind.DAEMON_SET) {
      return object;
    }
    int step = object.tree("spec.template").equals(old.tree("spec.template")) ? 0 : 1;
    return object.withAnnotation(
        TEMPLATE_GENERATION,
        Long.toString(Long.parseLong(old.annotations().value(TEMPLATE_GENERATION)) + step));
  }

  @Override
  public Tree admitStatus(Tree object, Tree old, Context context) {
    return kind == ApiKind.DAEMON_SET
        ? object.withAnnotation(TEMPLATE_GENERATION, old.annotations().value(TEMPLATE_GENERATION))
        : object;
  }

  @Override
  public List<String> checkName(String name) {
    return kind == ApiKind.STATEFUL_SET ? NameRules.label(name) : NameRules.subdomain(name);
  }

  @Override
  public void validate(Part object, Tree old, Context context) {
    Part spec = object.at("spec");
    Tree before = old.tree("spec");
    switch (kind) {
      case DEPLOYMENT -> WorkloadSpecs.checkDeployment(spec, before);
      case DAEMON_SET -> WorkloadSpecs.checkDaemonSet(spec, before);
      case STATEFUL_SET -> WorkloadSpecs.checkStatefulSet(spec, before);
      default -> WorkloadSpecs.checkReplicaSet(spec, before);
    }
  }

  @Override
  public void validateStatus(Part status, Tree old) {
    String[] shares =
        switch (kind) {
          case DEPLOYMENT -> new String[] {"updatedReplicas", "readyReplicas", "availableReplicas"};
          case STATEFUL_SET ->
              new String[] {
                "readyReplicas", "currentReplicas", "updatedReplicas", "availableReplicas"
              };
          default -> new String[] {"fullyLabeledReplicas", "readyReplicas", "availableReplicas"};
        };
    status.notNegative(kind == ApiKind.DEPLOYMENT ? "observedGeneration" : "replicas", "replicas");
    status.notNegative(shares);
    status.notNegative(
        "currentNumberScheduled",
        "numberMisscheduled",
        "desiredNumberScheduled",
        "numberReady",
        "observedGeneration",
        "updatedNumberScheduled",
        "numberAvailable",
        "numberUnavailable",
        "unavailableReplicas",
        "collisionCount");
    for (String share : shares) {
      status
          .at(share)
          .showing(status.number(share))
          .invalidIf(
              status.number(share) > status.number("replicas"),
              "cannot be greater than status.replicas");
    }
    status
        .at("availableReplicas")
        .showing(status.number("availableReplicas"))
        .invalidIf(
            status.number("availableReplicas") > status.number("readyReplicas"),
            "cannot be greater than "
                + (kind == ApiKind.STATEFUL_SET ? "status." : "")
                + "readyReplicas");
    status
        .at("collisionCount")
        .showing(status.number("collisionCount"))
        .invalidIf(
            old.has("status.collisionCount")
                && status.tree().number("collisionCount", -1) < old.number("status.collisionCount"),
            "cannot be decremented");
  }

  @Override
  public List<String> advice(Part object, Tree old) {
    var warnings = new ArrayList<String>();
    if (kind != ApiKind.DAEMON_SET) {
      warnings.addAll(MetadataRules.hostNameAdvice(object, old, "Pod names and hostnames"));
    }
    if (kind == ApiKind.DAEMON_SET
        ? object.changes("spec.template", old)
        : startsGeneration(object.tree(), old)) {
      warnings.addAll(PodAdvice.of(object.at("spec.template.spec")));
    }
    if (object.number("spec.revisionHistoryLimit") < 0) {
      warnings.add(
          "spec.revisionHistoryLimit: a negative value retains all historical revisions; a value >="
              + " 0 is recommended");
    }
    return warnings;
  }

  @Override
  public List<String> warnings(Tree object) {
    return IgnoredFields.ofPod("spec.template.spec", object.tree("spec.template.spec"));
  }

  /** A deployment's annotations are copied to its replica sets, so they count too. */
  @Override
  public List<String> generationFields() {
    return kind == ApiKind.DEPLOYMENT ? List.of("spec", "metadata.annotations") : List.of("spec");
  }
}
