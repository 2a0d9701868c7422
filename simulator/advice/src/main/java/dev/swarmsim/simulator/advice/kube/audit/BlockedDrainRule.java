package dev.swarmsim.simulator.advice.kube.audit;

import dev.swarmsim.kubernetes.apiserver.Webhooks;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.audit.Aftermath;
import dev.swarmsim.simulator.advice.audit.Event;
import dev.swarmsim.simulator.advice.audit.Remedy;
import dev.swarmsim.simulator.advice.audit.Severity;
import dev.swarmsim.simulator.advice.audit.Weakness;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.advice.kube.rehearsal.NodeDrain;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds disruption budgets that allow no eviction, however long a drain waits. */
final class BlockedDrainRule {
  private BlockedDrainRule() {}

  /**
   * A budget that blocks.
   *
   * @param pods those that it keeps
   * @param cause a clause that follows the budget's name
   */
  private record Blockade(Tree budget, List<Tree> pods, String cause, List<Remedy> remedies) {}

  static Stream<Weakness> find(AuditedKube cluster) {
    List<Blockade> blockades =
        cluster.state().objects().all(ApiKind.BUDGET).stream()
            .flatMap(budget -> blockade(cluster, budget).stream())
            .toList();
    // The drain of a node with the pods of several budgets shows them all.
    Map<String, Long> counts =
        blockades.stream()
            .flatMap(one -> one.pods().stream().map(Pods::node).distinct())
            .collect(Collectors.groupingBy(node -> node, Collectors.counting()));
    var found = new ArrayList<Weakness>();
    for (Blockade one : blockades) {
      List<String> nodes = one.pods().stream().map(Pods::node).sorted().toList();
      found.add(weakness(cluster, one, Collections.max(nodes, Comparator.comparing(counts::get))));
    }
    return found.stream();
  }

  private static Optional<Blockade> blockade(AuditedKube cluster, Tree budget) {
    KubeState state = cluster.state();
    List<Tree> pods =
        state
            .objects()
            .selected(ApiKind.POD, budget.namespace(), Selector.at(budget, "spec.selector"))
            .stream()
            .filter(pod ->
                Pods.phase(pod).equals("Running")
                    && !pod.isDeleting()
                    && state.isUp(Pods.node(pod)))
            .filter(
                pod -> !KubeWorkload.isMirror(pod) && !state.workload(pod).is(ApiKind.DAEMON_SET))
            .toList();
    if (pods.isEmpty()) {
      return Optional.empty();
    }
    for (Tree pod : pods) {
      List<Tree> all = state.budgets(pod);
      if (all.size() > 1 && !all.getFirst().name().equals(budget.name())) {
        String cause =
            "selects pods that %s also selects, and Kubernetes evicts no pod with two budgets"
                .formatted(all.getFirst().key());
        String source =
            KubectlRemedies.inManifest(budget, "narrow spec.selector, or remove the budget");
        Remedy delete =
            KubectlRemedies.command(budget, "delete")
                .provided("The other pods that this budget selects are then unprotected.");
        return Optional.of(
            new Blockade(budget, List.of(pod), cause, List.of(delete.inSource(source))));
      }
    }
    Tree status = budget.tree("status");
    if (Conditions.find(budget, "DisruptionAllowed").text("reason").equals("SyncFailed")) {
      String cause = "cannot count its pods, so it allows no eviction";
      Remedy remedy = limit(budget, "minAvailable", pods.size() - 1, "maxUnavailable");
      return Optional.of(new Blockade(budget, pods, cause, List.of(remedy)));
    }
    long replicas =
        Math.max(
            status.number("expectedPods"),
            pods.stream().map(state::workload).distinct().mapToLong(state::desired).sum());
    if (status.number("desiredHealthy") >= replicas || status.number("expectedPods") == 0) {
      String all = replicas == 1 ? "only pod is" : replicas + " pods are";
      String cause = "allows no eviction even when its " + all + " healthy";
      return Optional.of(new Blockade(budget, pods, cause, loosen(cluster, budget, pods)));
    }
    List<Tree> unready = pods.stream().filter(pod -> !Pods.isReady(pod)).toList();
    String policy = "spec.unhealthyPodEvictionPolicy";
    if (unready.isEmpty()
        || budget.text(policy).equals("AlwaysAllow")
        || status.number("disruptionsAllowed") > 0
        || (status.number("desiredHealthy") > 0
            && status.number("currentHealthy") >= status.number("desiredHealthy"))) {
      return Optional.empty();
    }
    String cause = "lacks healthy pods, and so also keeps those that are not ready";
    Remedy remedy =
        KubectlRemedies.set(budget, policy, "AlwaysAllow")
            .provided("The healthy pods stay protected until the others work.");
    return Optional.of(new Blockade(budget, unready, cause, List.of(remedy)));
  }

  private static List<Remedy> loosen(AuditedKube cluster, Tree budget, List<Tree> pods) {
    KubeState state = cluster.state();
    KubeWorkload workload = state.workload(pods.getFirst());
    boolean single = pods.size() == 1;
    Remedy one =
        limit(budget, "maxUnavailable", 1, "minAvailable")
            .provided(single ? "A drain then interrupts the workload." : "");
    if (!state.object(workload).has("spec.replicas")) {
      return List.of(
          limit(budget, "minAvailable", pods.size() - 1, "maxUnavailable")
              .provided(one.condition()));
    }
    return single
            && Long.valueOf(1).equals(budget.at("spec.minAvailable"))
            && PodTraits.isStateless(workload, pods.getFirst())
        ? List.of(
            KubectlRemedies.scale(cluster, workload, 2)
                .provided("Two replicas of the program must be able to run side by side."),
            one)
        : List.of(one);
  }

  private static Remedy limit(Tree budget, String field, int value, String other) {
    boolean replaces = budget.has("spec." + other);
    return KubectlRemedies.patch(
        budget,
        Tree.of("spec", Tree.of(field, value, other, replaces ? Tree.Null.NULL : null)),
        "set spec.%s: %s".formatted(field, value) + (replaces ? " instead of " + other : ""));
  }

  private static Weakness weakness(AuditedKube cluster, Blockade blockade, String node) {
    Tree budget = blockade.budget();
    KubeState state = cluster.state();
    Weakness.Trial trial = Event.drain(node, node).shows(run -> explain(run, blockade, node));
    Tree pod = blockade.pods().getFirst();
    var doubts = new ArrayList<String>();

    if (Conditions.find(budget, "DisruptionAllowed").text("reason").equals("SyncFailed")) {
      cluster.unknowns().ofController(state, state.workload(pod)).ifPresent(doubts::add);
    }
    if (doubts.isEmpty()) {
      cluster.unknowns().ofBudget(budget).ifPresent(doubts::add);
    }
    cluster.webhooks().stream()
        .flatMap(one -> one.trees("webhooks").stream())
        .filter(hook ->
            hook.trees("rules").stream()
                .anyMatch(rule -> rule.texts("resources").contains("pods/eviction")))
        .filter(hook ->
            new Webhooks(state.objects())
                .selects(hook, "CREATE", ApiKind.POD.resource(), "eviction", List.of(pod)))
        .forEach(hook -> cluster.unknowns().ofEvictions(hook).ifPresent(doubts::add));
    String text = "The budget %s %s.".formatted(budget.key(), blockade.cause());
    return new Weakness(KubeAuditRule.DRAIN_BLOCKED, Severity.HIGH, budget.key(), text, trial)
        .curedBy(blockade::remedies)
        .dependingOn(doubts);
  }

  private static Optional<String> explain(Aftermath run, Blockade blockade, String node) {
    var before = (KubeState) run.before();
    var after = (KubeState) run.after();
    List<String> old = before.objects().podsOn(node).stream().map(Tree::uid).toList();
    Selector selector = Selector.at(blockade.budget(), "spec.selector");
    boolean ofUnready = blockade.pods().stream().noneMatch(Pods::isReady);
    for (Tree pod : NodeDrain.evictable(after, node)) {
      boolean selected =
          pod.namespace().equals(blockade.budget().namespace()) && selector.matches(pod.labels());
      boolean stays = old.contains(pod.uid()) && !pod.isDeleting();
      if (selected && stays && !(ofUnready && Pods.isReady(pod))) {
        String workload = after.workload(pod).label();
        return Optional.of("the drain never finishes: a pod of " + workload + " is not evicted");
      }
    }
    return Optional.empty();
  }
}
