package dev.swarmsim.simulator.kube.explain;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.apiserver.Evictions;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.run.explain.Conclusion;
import dev.swarmsim.simulator.run.explain.Quantities;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Explains which disruption budgets keep pods from being evicted, and so block a drain. */
record DrainReasons(ObjectCache objects) {

  /** A drain leaves static pods and those of a daemon set alone. */
  static boolean isEvicted(Tree pod) {
    return !ApiKind.DAEMON_SET.controls(pod) && !ApiKind.NODE.controls(pod);
  }

  /** Returns what keeps a pod on its node, if that is cordoned. */
  Optional<Conclusion> ofPod(Tree pod) {
    boolean drained =
        objects
                .find(ApiKind.NODE, "", Pods.node(pod))
                .filter(node -> node.flag("spec.unschedulable"))
                .isPresent()
            && isEvicted(pod);
    return drained ? obstacle(pod) : Optional.empty();
  }

  Stream<Conclusion> ofNode(Tree node) {
    return grouped(objects.podsOn(node.name()), this::ofPod);
  }

  Stream<Conclusion> ofBudget(Tree budget) {
    return grouped(pods(budget), this::obstacle);
  }

  List<Tree> pods(Tree budget) {
    return objects.selected(ApiKind.POD, budget.namespace(), Selector.at(budget, "spec.selector"));
  }

  private static Stream<Conclusion> grouped(
      Collection<Tree> pods, Function<Tree, Optional<Conclusion>> diagnose) {
    var names = new LinkedHashMap<Conclusion, List<String>>();
    for (Tree pod : pods) {
      diagnose
          .apply(pod)
          .ifPresent(cause -> names.computeIfAbsent(cause, _ -> new ArrayList<>()).add(pod.name()));
    }
    return names.entrySet().stream().map(cause -> cause.getKey().about(cause.getValue()));
  }

  private Optional<Conclusion> obstacle(Tree pod) {
    List<Tree> budgets = Evictions.budgets(objects, pod);
    if (budgets.size() > 1) {
      return Optional.of(
          new Conclusion(
              "cannot be evicted, because more than one disruption budget selects it",
              "the selectors of " + Quantities.names(budgets.stream().map(Tree::key).toList()),
              "delete all but one of them, or narrow their selectors"));
    }
    return budgets.stream()
        .filter(budget -> Evictions.rejects(budget, pod))
        .findFirst()
        .map(budget -> rejection(budget, pod));
  }

  private Conclusion rejection(Tree budget, Tree pod) {
    Tree allowed = Conditions.find(budget, "DisruptionAllowed");
    String limit = budget.has("spec.maxUnavailable") ? "maxUnavailable" : "minAvailable";
    String setting =
        "%s in PodDisruptionBudget %s"
            .formatted(
                budget.has("spec." + limit)
                    ? limit + ": " + budget.at("spec." + limit)
                    : "no limit",
                budget.key());
    String blocked = "cannot be evicted, so a drain waits: the budget " + budget.name();
    if (allowed.text("reason").equals("SyncFailed")) {
      return new Conclusion(
          blocked + " cannot count its pods (" + allowed.text("message") + ")",
          setting,
          "give it a whole number as minAvailable");
    } else if (budget.number("status.observedGeneration") < budget.number("metadata.generation")) {
      return new Conclusion(
          blocked + " has no current status", setting, "wait for the controller manager");
    } else if (budget.number("status.expectedPods") == 0) {
      return new Conclusion(
          blocked + " expects no pods", setting, "give it a whole number as minAvailable");
    }
    long needed = budget.number("status.desiredHealthy");
    return new Conclusion(
        "%s needs %d of %d pods healthy, and has %d"
            .formatted(
                blocked,
                needed,
                budget.number("status.expectedPods"),
                budget.number("status.currentHealthy")),
        setting,
        remedy(budget, pod));
  }

  private String remedy(Tree budget, Tree pod) {
    if (!Pods.isReady(pod)) {
      return "make its pods ready, or set unhealthyPodEvictionPolicy: AlwaysAllow";
    } else if (budget.number("status.desiredHealthy") >= budget.number("status.expectedPods")) {
      return "it never allows an eviction: add a replica, or let it allow one unavailable pod";
    }
    List<String> unready =
        pods(budget).stream()
            .filter(one -> Pods.isActive(one) && !Pods.isReady(one))
            .map(Tree::name)
            .toList();
    return unready.isEmpty()
        ? "wait until its missing pods are created and ready"
        : "it waits for " + Quantities.names(unready) + " to be ready; explain says why not";
  }
}
