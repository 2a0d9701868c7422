package dev.swarmsim.kubernetes.controller;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.control.Notice;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** How a workload finds, creates and deletes the objects that it controls. */
final class Dependents {
  /** The most pods that one sync of a small workload creates or deletes. */
  static final int BURST = 500;

  private Dependents() {}

  /**
   * Returns the most pods that one sync creates or deletes. Kubernetes stays at 500, but each sync
   * reads all pods, so a fixed number would cost the square of a workload's size.
   */
  static int burst(int pods) {
    return Math.max(BURST, pods / 2);
  }

  /**
   * Returns what an owner controls. If it first has to adopt an orphan that its selector matches,
   * or release an object that no longer matches, plans that and returns nothing.
   */
  static Optional<List<Tree>> claim(Tree owner, ApiKind kind, SyncPlan plan) {
    Selector selector = Selector.ofWorkload(owner);
    int planned = plan.steps().size();
    List<Tree> owned = controlled(owner, kind, plan.objects());
    plan.examined(owned.size());
    if (!owner.isDeleting()) {
      owned.stream()
          .filter(one -> !selector.matches(one.labels()))
          .forEach(one -> plan.send(ApiRequest.update(kind, Owners.released(one, owner.uid()))));
      plan.objects().orphans(kind, owner.namespace()).stream()
          .filter(one -> !one.isDeleting() && selector.matches(one.labels()))
          .forEach(
              one ->
                  plan.send(
                      ApiRequest.update(
                          kind, Owners.controlledBy(Owners.released(one, owner.uid()), owner))));
    }
    return plan.steps().size() == planned ? Optional.of(owned) : Optional.empty();
  }

  static List<Tree> controlled(Tree owner, ApiKind kind, ObjectCache objects) {
    String uid = owner.uid();
    return objects.ownedBy(kind, uid).stream()
        .filter(one -> Owners.controller(one).text("uid").equals(uid))
        .toList();
  }

  /** Returns a new pod of a template, with a generated name. */
  static Tree pod(Tree owner, Tree template) {
    Tree metadata =
        template
            .tree("metadata")
            .mapValues((key, value) -> key.matches("labels|annotations|finalizers") ? value : null);
    return Owners.controlledBy(
        ApiKind.POD
            .typed(template)
            .put(
                "metadata",
                metadata
                    .put("namespace", owner.namespace())
                    .put("generateName", owner.name() + "-")),
        owner);
  }

  static void create(Tree owner, Tree pod, SyncPlan plan) {
    plan.send(ApiRequest.create(ApiKind.POD, pod)).then(result -> created(owner, result));
  }

  static Optional<Notice> created(Tree owner, ApiResult result) {
    return Optional.of(
        result.succeeded()
            ? Notice.normal(owner, "SuccessfulCreate", "Created pod: " + result.body().name())
            : Notice.warning(owner, "FailedCreate", "Error creating: " + result.message()));
  }

  static void delete(Tree owner, Tree pod, SyncPlan plan) {
    plan.send(ApiRequest.delete(ApiKind.POD, pod))
        .reports(owner, "SuccessfulDelete", "Deleted pod: " + pod.name());
  }

  /**
   * Returns whether a pod has been ready for long enough, and else asks for a sync at that time.
   */
  static boolean isAvailable(Tree owner, Tree pod, SyncPlan plan) {
    long availableNanos = Pods.availableAtNanos(pod, owner.number("spec.minReadySeconds"));
    plan.againAt(availableNanos);
    return availableNanos <= plan.nowNanos();
  }

  static long count(List<Tree> objects, Predicate<Tree> test) {
    return objects.stream().filter(test).count();
  }

  /** Returns the order of age, oldest first. */
  static Comparator<Tree> byAge() {
    return Comparator.comparing((Tree one) -> one.text("metadata.creationTimestamp"))
        .thenComparing(Tree::name);
  }

  /** Returns pods in the order in which they are deleted: those that serve least come first. */
  static List<Tree> deletionOrder(List<Tree> pods) {
    var perNode = new TreeMap<String, Integer>();
    var rank = new LinkedHashMap<String, Integer>();
    // The second pod of a node goes before the first of any node, so the rest stay spread.
    pods.stream()
        .sorted(byAge())
        .forEach(pod -> rank.put(pod.uid(), perNode.merge(Pods.node(pod), 1, Integer::sum)));
    return pods.stream()
        .sorted(
            Comparator.comparing((Tree pod) -> !Pods.node(pod).isEmpty())
                .thenComparing(pod -> Pods.phase(pod).equals("Running"))
                .thenComparing(Pods::isReady)
                .thenComparingLong(Dependents::deletionCost)
                .thenComparingInt(pod -> -rank.get(pod.uid()))
                .thenComparing(byAge().reversed()))
        .toList();
  }

  private static long deletionCost(Tree pod) {
    String cost = pod.annotations().value("controller.kubernetes.io/pod-deletion-cost");
    return !cost.isEmpty() && cost.matches("-?[0-9]{1,10}") ? Long.parseLong(cost) : 0;
  }
}
