package dev.swarmsim.kubernetes.rules;

import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;

/** Gives a new pod the overhead, the node selector and the tolerations of its runtime class. */
final class RuntimeClasses {
  private RuntimeClasses() {}

  /** Returns the completed pod, or throws an {@link ApiError}. */
  static Tree applied(Tree given, KindRules.Context context) {
    Tree type = of(given, context);
    Tree selector = type.tree("scheduling.nodeSelector");
    if (!context.acknowledged()) {
      requireAgreement(given, type);
    }
    Tree pod = given.withDefault("spec.overhead", type.at("overhead.podFixed"));
    for (Tree toleration : type.trees("scheduling.tolerations")) {
      if (Nodes.toleration(pod.tree("spec"), toleration)
          .filter(own -> !own.has("tolerationSeconds") || own.equals(toleration))
          .isEmpty()) {
        pod = pod.plus("spec.tolerations", toleration);
      }
    }
    return selector.isEmpty()
        ? pod
        : pod.with("spec.nodeSelector", selector.putAll(pod.tree("spec.nodeSelector")));
  }

  /** Rejects a valid new pod whose overhead is not from its class. */
  static void confirm(Tree pod, KindRules.Context context) {
    if (pod.has("spec.overhead") && !of(pod, context).has("overhead")) {
      throw PodAdmission.forbidden(
          pod,
          "pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead");
    }
  }

  private static Tree of(Tree pod, KindRules.Context context) {
    return context
        .objects()
        .find(ApiKind.RUNTIME_CLASS, "", pod.text("spec.runtimeClassName"))
        .orElse(Tree.EMPTY);
  }

  private static void requireAgreement(Tree pod, Tree type) {
    String name = pod.text("spec.runtimeClassName");
    if (!name.isEmpty() && type.isEmpty()) {
      throw PodAdmission.forbidden(pod, "pod rejected: RuntimeClass \"" + name + "\" not found");
    } else if (type.has("overhead")
        && pod.has("spec.overhead")
        && !pod.tree("spec.overhead").equals(type.tree("overhead.podFixed"))) {
      throw PodAdmission.forbidden(
          pod, "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead");
    }
    type.tree("scheduling.nodeSelector")
        .forEach((key, value) -> {
          if (pod.tree("spec.nodeSelector").get(key) instanceof String own && !own.equals(value)) {
            throw PodAdmission.forbidden(
                pod,
                "conflict: runtimeClass.scheduling.nodeSelector[%s] = %s; pod.spec.nodeSelector[%1$s] = %s"
                    .formatted(key, value, own));
          }
        });
  }
}
