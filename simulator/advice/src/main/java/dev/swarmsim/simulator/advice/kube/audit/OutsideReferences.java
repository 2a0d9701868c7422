package dev.swarmsim.simulator.advice.kube.audit;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.kube.harm.KubeRoutes;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.base.text.Suggestions;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Finds what manifests refer to and leave to someone else. A reference is a mistake instead if they
 * have a workload that it seems to mean.
 */
final class OutsideReferences {
  private OutsideReferences() {}

  /**
   * Returns whether a service, a budget or an autoscaler that reaches no workload seems to be meant
   * for one in the manifests.
   */
  static boolean isMistake(KubeState state, Tree object) {
    ApiKind kind = ApiKind.of(object).orElseThrow();
    Tree asked =
        object.tree(kind == ApiKind.SERVICE ? "spec.selector" : "spec.selector.matchLabels");
    return state.workloads().stream()
        .filter(one -> one.namespace().equals(object.namespace()) && !one.isJob())
        .anyMatch(one -> {
          Tree labels = state.object(one).tree("spec.template").labels();
          if (one.name().equals(object.name())) {
            return true;
          } else if (kind == ApiKind.AUTOSCALER) {
            return isNear(object.text("spec.scaleTargetRef.name"), one.name());
          }
          boolean taken =
              state.objects().in(kind, one.namespace()).stream()
                  .anyMatch(other -> other.has("spec.selector") && selector(other).matches(labels));
          Predicate<String> near = key -> isNear(asked.value(key), labels.value(key));
          return taken
              ? !asked.isEmpty() && asked.keys().stream().allMatch(near)
              : object.name().startsWith(one.name()) || asked.keys().stream().anyMatch(near);
        });
  }

  private static boolean isNear(String written, String meant) {
    return written.equals(meant)
        || (!meant.isEmpty() && Suggestions.nearest(written, List.of(meant)).isPresent());
  }

  private static Selector selector(Tree object) {
    return object.text("kind").equals(ApiKind.SERVICE.kind())
        ? Selector.ofLabels(object.tree("spec.selector"))
        : Selector.at(object, "spec.selector");
  }

  /** Names the services, workloads and pods that are assumed to come from elsewhere. */
  static List<String> assumed(KubeState state) {
    ObjectCache objects = state.objects();
    var names = new TreeSet<String>();
    objects
        .all(ApiKind.INGRESS)
        .forEach(ingress ->
            KubeRoutes.backends(ingress)
                .map(backend -> backend.text("name"))
                .filter(name -> objects.find(ApiKind.SERVICE, ingress.namespace(), name).isEmpty())
                .forEach(name -> names.add("service/" + name)));
    objects.all(ApiKind.AUTOSCALER).stream()
        .filter(one -> !isMistake(state, one))
        .map(NoEffectRule::target)
        .filter(target -> state.object(target).isEmpty())
        .forEach(target -> names.add(target.subject().kind() + "/" + target.name()));
    for (ApiKind kind : List.of(ApiKind.SERVICE, ApiKind.BUDGET)) {
      objects.all(kind).stream()
          .filter(one ->
              one.has("spec.selector")
                  && objects.selected(ApiKind.POD, one.namespace(), selector(one)).isEmpty()
                  && !KubeRoutes.hasTemplate(state, one.namespace(), selector(one))
                  && !isMistake(state, one))
          .forEach(
              one -> names.add("the pods of " + kind.resource().singular() + "/" + one.name()));
    }
    return List.copyOf(names);
  }
}
