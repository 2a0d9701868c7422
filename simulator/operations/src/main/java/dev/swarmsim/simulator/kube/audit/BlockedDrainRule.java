package dev.swarmsim.simulator.kube.audit;

import dev.swarmsim.kubernetes.apiserver.Webhooks;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.audit.Remedy;
import dev.swarmsim.simulator.audit.Severity;
import dev.swarmsim.simulator.audit.Weakness;
import dev.swarmsim.simulator.kube.rehearsal.KubeRehearsal;
import dev.swarmsim.simulator.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.kube.rehearsal.NodeDrain;
import dev.swarmsim.simulator.scenario.Action;
import java.util.ArrayList;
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
    return blockades.stream()
        .map(
            one ->
                weakness(
                    cluster,
                    one,
                    one.pods().stream()
                        .map(Pods::node)
                        .sorted()
                        .max(Comparator.comparing(counts::get))
                        .orElseThrow()));
  }

  private static Optional<Blockade> blockade(AuditedKube cluster, Tree budget) {
    KubeState state = cluster.state();
    List<Tree> pods =
        state
            .objects()
            .selected(ApiKind.POD, budget.namespace(), Selector.at(budget, "spec.selector"))
            .stream()
            .filter(
                pod ->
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
        return Optional.of(
            new Blockade(
                budget,
                List.of(pod),
                "selects pods that %s also selects, and Kubernetes evicts no pod with two budgets"
                    .formatted(all.getFirst().key()),
                List.of(
                    KubectlRemedies.command(budget, "delete")
                        .provided("The other pods that this budget selects are then unprotected.")
                        .inSource(
                            KubectlRemedies.inManifest(
                                budget, "narrow spec.selector, or remove the budget")))));
      }
    }
    Tree status = budget.tree("status");
    if (Conditions.find(budget, "DisruptionAllowed").text("reason").equals("SyncFailed")) {
      return Optional.of(
          new Blockade(
              budget,
              pods,
              "cannot count its pods, so it allows no eviction",
              List.of(limit(budget, "minAvailable", pods.size() - 1, "maxUnavailable"))));
    }
    long replicas =
        Math.max(
            status.number("expectedPods"),
            pods.stream().map(state::workload).distinct().mapToLong(state::desired).sum());
    if (status.number("desiredHealthy") >= replicas || status.number("expectedPods") == 0) {
      return Optional.of(
          new Blockade(
              budget,
              pods,
              "allows no eviction even when its %s healthy"
                  .formatted(replicas == 1 ? "only pod is" : replicas + " pods are"),
              loosen(cluster, budget, pods)));
    }
    List<Tree> unready = pods.stream().filter(pod -> !Pods.isReady(pod)).toList();
    String policy = "spec.unhealthyPodEvictionPolicy";
    return unready.isEmpty()
            || budget.text(policy).equals("AlwaysAllow")
            || status.number("disruptionsAllowed") > 0
            || (status.number("desiredHealthy") > 0
                && status.number("currentHealthy") >= status.number("desiredHealthy"))
        ? Optional.empty()
        : Optional.of(
            new Blockade(
                budget,
                unready,
                "lacks healthy pods, and so also keeps those that are not ready",
                List.of(
                    KubectlRemedies.set(budget, policy, "AlwaysAllow")
                        .provided("The healthy pods stay protected until the others work."))));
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
                .provided("Two copies of the program must be able to run side by side."),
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
    Selector selector = Selector.at(budget, "spec.selector");
    boolean ofUnready = blockade.pods().stream().noneMatch(Pods::isReady);
    var trial =
        new KubeTrial(
            "drain " + node,
            node + " is drained",
            run -> drain(run, node),
            run ->
                NodeDrain.evictable(run.after(), node).stream()
                    .filter(
                        pod ->
                            pod.namespace().equals(budget.namespace())
                                && selector.matches(pod.labels())
                                && !pod.isDeleting())
                    .filter(
                        pod ->
                            !(ofUnready && Pods.isReady(pod))
                                && run.watch().before().objects().podsOn(node).stream()
                                    .anyMatch(old -> old.uid().equals(pod.uid())))
                    .findFirst()
                    .map(
                        pod ->
                            "the drain never finishes: a pod of "
                                + run.after().workload(pod).label()
                                + " is not evicted"));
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
        .filter(
            hook ->
                hook.trees("rules").stream()
                    .anyMatch(rule -> rule.texts("resources").contains("pods/eviction")))
        .filter(
            hook ->
                new Webhooks(state.objects())
                    .selects(hook, "CREATE", ApiKind.POD.resource(), "eviction", List.of(pod)))
        .forEach(hook -> cluster.unknowns().ofEvictions(hook).ifPresent(doubts::add));
    return new Weakness(
        KubeAuditRule.DRAIN_BLOCKED,
        Severity.HIGH,
        budget.key(),
        "The budget %s %s.".formatted(budget.key(), blockade.cause()),
        trial,
        blockade::remedies,
        "",
        doubts);
  }

  private static void drain(KubeRehearsal run, String node) {
    if (run.scenario().steps().stream()
        .skip(Math.max(0, run.scenario().steps().size() - 1))
        .noneMatch(
            step ->
                step.action() instanceof Action.Command typed
                    && typed.command().startsWith("drain " + node + " "))) {
      var unused = run.drain(node);
    }
  }
}
