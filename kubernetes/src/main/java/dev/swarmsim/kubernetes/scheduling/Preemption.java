package dev.swarmsim.kubernetes.scheduling;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The pods of a lower priority that have to leave a node for another pod. Disruption budgets are
 * kept if that is possible.
 *
 * @param victims the most important first
 * @param violations how many of them a budget does not allow to leave
 */
record Preemption(NodeLoad node, List<Victim> victims, int violations) {
  static final String REASON = "PreemptionByScheduler";

  /**
   * A pod that could be preempted.
   *
   * @param startNanos when it started; the present if it has not
   */
  record Victim(PodDemand demand, long startNanos) {
    long priority() {
      return demand.priority();
    }
  }

  private static final int MIN_CANDIDATES = 100;

  private static final Comparator<Victim> IMPORTANT_FIRST =
      Comparator.comparingLong(Victim::priority).reversed().thenComparingLong(Victim::startNanos);

  /** The offset makes each priority positive, so that one more victim always adds to the sum. */
  private static final Comparator<Preemption> LEAST_HARM =
      Comparator.comparingInt(Preemption::violations)
          .thenComparingLong(one -> one.victims.getFirst().priority())
          .thenComparingLong(
              one -> one.victims.stream().mapToLong(victim -> victim.priority() + (1L << 31)).sum())
          .thenComparingInt(one -> one.victims.size())
          .thenComparingLong(one -> -one.victims.getFirst().startNanos());

  /** Returns whether a pod that was preempted for a higher priority is still on a node. */
  static boolean isUnderWay(NodeLoad node, long priority) {
    return node.pods.values().stream()
        .anyMatch(other ->
            other.priority() < priority
                && other.pod().isDeleting()
                && Conditions.find(other.pod(), "DisruptionTarget").text("reason").equals(REASON));
  }

  /**
   * Returns the least harmful preemption on one of some nodes. Among many nodes, the search stops
   * at a tenth of them.
   *
   * @param reasons receives why each node is of no use
   */
  static Optional<Preemption> best(
      List<NodeLoad> nodes,
      PodDemand demand,
      ClusterLoad cluster,
      SyncPlan plan,
      Consumer<String> reasons) {
    var rotated = new ArrayList<>(nodes);
    Collections.rotate(rotated, plan.random().nextInt(Math.max(1, nodes.size())));
    int enough = Math.max(MIN_CANDIDATES, nodes.size() / 10);
    var options = new ArrayList<Preemption>();
    for (NodeLoad node : rotated) {
      on(node, demand, cluster, plan, reasons).ifPresent(options::add);
      if (options.size() >= enough && options.stream().anyMatch(one -> one.violations == 0)) {
        break;
      }
    }
    return options.stream().min(LEAST_HARM);
  }

  /**
   * Removes all lower pods, and then gives back as many as possible: first those that a budget
   * protects, and among equals the most important.
   */
  private static Optional<Preemption> on(
      NodeLoad node,
      PodDemand demand,
      ClusterLoad cluster,
      SyncPlan plan,
      Consumer<String> reasons) {
    ObjectCache objects = plan.objects();
    List<Victim> lower =
        node.pods.values().stream()
            .filter(other -> other.priority() < demand.priority())
            .map(other -> new Victim(other, startNanos(other, plan)))
            .sorted(IMPORTANT_FIRST)
            .toList();
    if (lower.isEmpty()) {
      reasons.accept("No preemption victims found for incoming pod");
      return Optional.empty();
    }
    lower.forEach(other -> cluster.remove(other.demand().uid()));
    Refusal remaining = new NodeFilters(demand, cluster, objects).refusal(node);
    if (remaining != null) {
      lower.forEach(other -> cluster.add(other.demand(), node));
      remaining.reasons().forEach(reasons);
      return Optional.empty();
    }
    List<Victim> guarded = guarded(lower, objects);
    var victims = new ArrayList<Victim>();
    for (Victim other :
        lower.stream().sorted(Comparator.comparing(one -> !guarded.contains(one))).toList()) {
      cluster.add(other.demand(), node);
      if (new NodeFilters(demand, cluster, objects).refusal(node) != null) {
        cluster.remove(other.demand().uid());
        victims.add(other);
      }
    }
    victims.forEach(victim -> cluster.add(victim.demand(), node));
    victims.sort(IMPORTANT_FIRST);
    return Optional.of(
        new Preemption(node, victims, (int) victims.stream().filter(guarded::contains).count()));
  }

  private static long startNanos(PodDemand demand, SyncPlan plan) {
    Tree pod = plan.objects().find(ApiKind.POD, demand.pod().key()).orElse(Tree.EMPTY);
    return pod.has("status.startTime")
        ? Times.parse(pod.text("status.startTime"))
        : plan.nowNanos();
  }

  /** Returns those of some pods that exceed a budget if all leave in this order. */
  private static List<Victim> guarded(List<Victim> pods, ObjectCache objects) {
    var disruptions = new TreeMap<String, Integer>();
    var guarded = new ArrayList<Victim>();
    for (Victim victim : pods) {
      Tree pod = victim.demand().pod();
      for (Tree budget : objects.in(ApiKind.BUDGET, pod.namespace())) {
        Selector selector = Selector.at(budget, "spec.selector");
        if (!selector.requirements().isEmpty()
            && selector.matches(pod.labels())
            && budget.tree("status.disruptedPods").get(pod.name()) == null
            && disruptions.merge(budget.key(), 1, Integer::sum)
                > budget.number("status.disruptionsAllowed")) {
          guarded.add(victim);
        }
      }
    }
    return guarded;
  }
}
