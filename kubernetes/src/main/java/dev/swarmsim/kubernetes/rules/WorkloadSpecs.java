package dev.swarmsim.kubernetes.rules;

import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import java.util.List;
import java.util.stream.Stream;

/** Validates the specs of the kinds that keep pods of a template running. */
final class WorkloadSpecs {
  private WorkloadSpecs() {}

  static void checkDeployment(Part spec, Tree old) {
    spec.notNegative("replicas");
    checkSelected(spec, "deployment", "ReplicaSet");
    Part strategy = spec.at("strategy");
    Part rolling = strategy.at("rollingUpdate");
    if (strategy.at("type").is("RollingUpdate")) {
      Part unavailable = rolling.at("maxUnavailable");
      checkShare(unavailable);
      checkShare(rolling.at("maxSurge"));
      unavailable.invalidIf(
          isZero(unavailable) && isZero(rolling.at("maxSurge")),
          "may not be 0 when `maxSurge` is 0");
      checkAtMostAll(unavailable);
    } else if (strategy.at("type").is("Recreate")) {
      rolling.absentIf(true, "may not be specified when strategy `type` is 'Recreate'");
    } else {
      unsupported(strategy, "DeploymentStrategy", "Recreate", "RollingUpdate");
    }
    spec.notNegative("minReadySeconds", "revisionHistoryLimit", "progressDeadlineSeconds");
    spec.at("progressDeadlineSeconds")
        .invalidIf(
            spec.number("progressDeadlineSeconds") <= spec.number("minReadySeconds"),
            "must be greater than minReadySeconds");
    checkSameSelector(spec, old);
  }

  static void checkReplicaSet(Part spec, Tree old) {
    spec.notNegative("replicas", "minReadySeconds");
    checkSelected(spec, "deployment", "ReplicaSet");
    checkSameSelector(spec, old);
  }

  static void checkReplicationController(Part spec) {
    spec.notNegative("minReadySeconds");
    spec.at("selector").required();
    spec.notNegative("replicas");
    if (spec.at("template").required()) {
      checkMatch(spec, Selector.ofLabels(spec.tree().tree("selector")));
      PodSpecRules.checkTemplate(spec.at("template"));
      checkEndless(spec, "ReplicationController");
    }
  }

  static void checkDaemonSet(Part spec, Tree old) {
    checkSameSelector(spec, old);
    Part selector = spec.at("selector");
    MetadataRules.checkSelector(selector);
    if (MetadataRules.isUsable(selector)) {
      checkMatch(spec, Selector.at(spec.tree(), "selector"));
    }
    selector.invalidIf(
        Tree.EMPTY.equals(selector.value()), "empty selector is invalid for daemonset");
    PodSpecRules.checkTemplate(spec.at("template"));
    checkEndless(spec, "DaemonSet");
    spec.notNegative("minReadySeconds");
    Part strategy = spec.at("updateStrategy");
    if (strategy.at("type").is("RollingUpdate")) {
      Part unavailable = strategy.at("rollingUpdate.maxUnavailable");
      Part surge = strategy.at("rollingUpdate.maxSurge");
      List.of(unavailable, surge).forEach(WorkloadSpecs::checkShare);
      List.of(unavailable, surge).forEach(WorkloadSpecs::checkAtMostAll);
      surge.invalidIf(
          !isZero(unavailable) && !isZero(surge), "may not be set when maxUnavailable is non-zero");
      unavailable.requiredIf(
          isZero(unavailable) && isZero(surge), "cannot be 0 when maxSurge is 0");
    } else if (!strategy.at("type").is("OnDelete")) {
      unsupported(strategy, "DaemonSetUpdateStrategy", "RollingUpdate", "OnDelete");
    }
    spec.notNegative("revisionHistoryLimit");
  }

  static void checkStatefulSet(Part spec, Tree old) {
    spec.at("podManagementPolicy")
        .invalidIf(
            !spec.text("podManagementPolicy").matches("OrderedReady|Parallel"),
            "must be 'OrderedReady' or 'Parallel'");
    Part strategy = spec.at("updateStrategy");
    if (strategy.at("type").is("RollingUpdate")) {
      strategy.notNegative("rollingUpdate.partition");
    } else if (strategy.at("type").is("OnDelete")) {
      strategy.ifSet(
          "rollingUpdate",
          rolling ->
              rolling
                  .showing(rolling.tree().withDefault("partition", 0))
                  .asStruct("RollingUpdateStatefulSetStrategy")
                  .invalid("only allowed for updateStrategy 'RollingUpdate'"));
    } else {
      strategy
          .asStruct("StatefulSetUpdateStrategy")
          .invalid("must be 'RollingUpdate' or 'OnDelete'");
    }
    spec.at("persistentVolumeClaimRetentionPolicy.whenDeleted").oneOf("Retain", "Delete");
    spec.at("persistentVolumeClaimRetentionPolicy.whenScaled").oneOf("Retain", "Delete");
    if (old.isEmpty()) {
      spec.each("volumeClaimTemplates", claim -> StorageRules.checkClaimSpec(claim.at("spec")));
    }
    spec.notNegative("replicas", "minReadySeconds", "ordinals.start");
    if (old.isEmpty()) {
      spec.optional("serviceName", NameRules::label);
    }
    if (checkSelector(spec, "statefulset", "")) {
      PodSpecRules.checkTemplate(spec.at("template").showing(withClaims(spec.tree())));
    }
    checkEndless(spec, "StatefulSet");
    spec.forbiddenIf(
        !old.isEmpty()
            && Stream.of("selector", "serviceName", "podManagementPolicy", "volumeClaimTemplates")
                .anyMatch(path -> spec.changes(path, old)),
        "updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template',"
            + " 'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy'"
            + " and 'minReadySeconds' are forbidden");
  }

  /** Returns the template as the controller of a stateful set completes it. */
  private static Tree withClaims(Tree spec) {
    List<String> claims =
        spec.trees("volumeClaimTemplates").stream().map(Tree::name).distinct().toList();
    List<Tree> volumes =
        Stream.concat(
                claims.stream()
                    .map(name ->
                        Tree.of(
                            "name",
                            name,
                            "persistentVolumeClaim",
                            Tree.of("claimName", name.isEmpty() ? null : name))),
                spec.trees("template.spec.volumes").stream()
                    .filter(volume -> !claims.contains(volume.text("name"))))
            .toList();
    return spec.tree("template")
        .without("spec.hostname")
        .without("spec.subdomain")
        .with("spec.volumes", volumes);
  }

  private static void unsupported(Part strategy, String type, String... supported) {
    strategy.errors().oneOf(strategy.path(), strategy.asStruct(type).value(), List.of(supported));
  }

  private static void checkSameSelector(Part spec, Tree old) {
    spec.at("selector")
        .asStruct("LabelSelector")
        .invalidIf(!old.isEmpty() && spec.changes("selector", old), "field is immutable");
  }

  private static void checkSelected(Part spec, String owner, String keeper) {
    if (checkSelector(spec, owner, "invalid label selector")) {
      PodSpecRules.checkTemplate(spec.at("template"));
      checkEndless(spec, keeper);
    }
  }

  /** Returns whether the selector is usable. Kubernetes looks at the template only then. */
  private static boolean checkSelector(Part spec, String owner, String unusable) {
    Part selector = spec.at("selector");
    selector.required();
    MetadataRules.checkSelector(selector);
    selector.invalidIf(
        Tree.EMPTY.equals(selector.value()), "empty selector is invalid for " + owner);
    boolean usable = MetadataRules.isUsable(selector);
    selector.asStruct("LabelSelector").invalidIf(!usable, unusable);
    if (usable) {
      checkMatch(spec, Selector.at(spec.tree(), "selector"));
    }
    return usable;
  }

  static void checkMatch(Part spec, Selector selector) {
    Part labels = spec.at("template.metadata.labels");
    labels.invalidIf(
        !selector.matches(labels.tree()), "`selector` does not match template `labels`");
  }

  private static void checkEndless(Part spec, String keeper) {
    spec.at("template.spec.restartPolicy").oneOf("Always");
    spec.at("template.spec.activeDeadlineSeconds")
        .absentIf(true, "activeDeadlineSeconds in " + keeper + " is not Supported");
  }

  /** Checks a number of pods, or a percentage. */
  static void checkShare(Part share) {
    if (share.value() instanceof String) {
      share.matches(NameRules::percent);
    } else {
      share.invalidIf(share.number() < 0, "must be greater than or equal to 0");
    }
  }

  static void checkAtMostAll(Part share) {
    share.invalidIf(
        share.text().matches("[0-9]+%") && !share.text().matches("0*([0-9]{1,2}|100)%"),
        "must not be greater than 100%");
  }

  /** Kubernetes reads a text that is no percentage as a number, and as 0 if it is none either. */
  private static boolean isZero(Part share) {
    return share.number() == 0 && !share.text().matches("[0-9]*[1-9][0-9]*%?");
  }
}
