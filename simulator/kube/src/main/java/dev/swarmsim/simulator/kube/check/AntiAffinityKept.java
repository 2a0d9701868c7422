package dev.swarmsim.simulator.kube.check;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.plane.CommittedChange;
import dev.swarmsim.simulator.kube.plane.PlaneListener;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Checks that the scheduler binds no pod beside one that it must avoid, or that must avoid it.
 *
 * <p>A binding is judged by what the scheduler knows: its cache, and its own bindings that have not
 * failed. As in a real cluster, a changed label or a binding that commits after its timeout can
 * still bring two such pods together.
 */
final class AntiAffinityKept implements PlaneListener {

  private static final String TERMS =
      "spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution";

  private final CheckContext context;

  /** The keys of the pods that have such terms. */
  private final Set<String> repelling = new TreeSet<>();

  /** The node of each pod that the scheduler has bound, by the pod's uid; never iterated. */
  private final Map<String, String> bindings = new HashMap<>();

  /** The cache of the scheduler that has made these bindings. */
  private ObjectCache cache = new ObjectCache();

  AntiAffinityKept(CheckContext context) {
    this.context = context;
  }

  @Override
  public void committed(CommittedChange change) {
    if (change.kind() == ApiKind.POD && change.after().has(TERMS)) {
      repelling.add(change.after().key());
    } else if (change.kind() == ApiKind.POD && change.after().isEmpty()) {
      repelling.remove(change.before().key());
      bindings.remove(change.before().uid());
    }
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // Each leadership has a cache of its own.
  public void planned(String controller, String key, SyncPlan plan) {
    for (SyncPlan.Step step : plan.steps()) {
      if (step.request().subresource().equals("binding") && !repelling.isEmpty()) {
        if (cache != plan.objects()) {
          cache = plan.objects();
          bindings.clear();
        }
        cache.find(ApiKind.POD, step.request().key()).ifPresent(pod -> bound(pod, step));
      }
    }
  }

  private void bound(Tree pod, SyncPlan.Step step) {
    bindings.put(pod.uid(), step.request().tree().text("target.name"));
    step.observe(result ->
        bindings.computeIfPresent(pod.uid(), (_, node) -> result.succeeded() ? node : null));
    Stream<Tree> others =
        pod.has(TERMS)
            ? cache.unsorted(ApiKind.POD).stream()
            : repelling.stream().flatMap(key -> cache.find(ApiKind.POD, key).stream());
    others
        .filter(other -> !other.uid().equals(pod.uid()) && !Pods.isFinished(other))
        .filter(other -> repels(pod, other) || repels(other, pod))
        .findFirst()
        .ifPresent(other ->
            context.fail(
                "the scheduler breaks a required anti-affinity",
                "%s goes to %s, and %s is on %s"
                    .formatted(pod.key(), node(pod).name(), other.key(), node(other).name())));
  }

  private Tree node(Tree pod) {
    String name = Pods.node(pod).isEmpty() ? bindings.getOrDefault(pod.uid(), "") : Pods.node(pod);
    return cache.find(ApiKind.NODE, "", name).orElse(Tree.EMPTY);
  }

  private boolean repels(Tree pod, Tree other) {
    for (Tree term : pod.trees(TERMS)) {
      Object domain = node(pod).labels().get(term.text("topologyKey"));
      if (domain != null
          && domain.equals(node(other).labels().get(term.text("topologyKey")))
          && Selector.at(term, "labelSelector").matches(other.labels())
          && labelsAgree(term, "matchLabelKeys", pod, other).allMatch(same -> same)
          && labelsAgree(term, "mismatchLabelKeys", pod, other).noneMatch(same -> same)
          && covers(term, pod.namespace(), other.namespace())) {
        return true;
      }
    }
    return false;
  }

  /** Returns for each label that a term names, and the pod has, whether the other has it too. */
  private static Stream<Boolean> labelsAgree(Tree term, String field, Tree pod, Tree other) {
    return term.texts(field).stream()
        .filter(key -> pod.labels().get(key) != null)
        .map(key -> pod.labels().get(key).equals(other.labels().get(key)));
  }

  private boolean covers(Tree term, String own, String namespace) {
    if (!term.has("namespaceSelector") && term.texts("namespaces").isEmpty()) {
      return own.equals(namespace);
    }
    return term.texts("namespaces").contains(namespace)
        || cache
            .find(ApiKind.NAMESPACE, "", namespace)
            .filter(one -> Selector.at(term, "namespaceSelector").matches(one.labels()))
            .isPresent();
  }
}
