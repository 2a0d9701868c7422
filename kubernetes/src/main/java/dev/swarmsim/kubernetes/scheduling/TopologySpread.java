package dev.swarmsim.kubernetes.scheduling;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * The filter and the score for a pod's topology spread constraints. A terminating pod does not
 * count.
 */
final class TopologySpread {
  private static final String MISMATCH = NodeObstacle.SPREAD.text();
  private static final String CONSTRAINTS = "spec.topologySpreadConstraints";

  /** The constraints of a pod that has none, but belongs to a service or a workload. */
  private static final List<Tree> DEFAULTS =
      List.of(
          Tree.of("topologyKey", Nodes.HOSTNAME, "maxSkew", 3),
          Tree.of("topologyKey", Nodes.ZONE, "maxSkew", 5));

  /** The most matching pods that a domain may have for the pod to join them. */
  private record Limit(String key, DomainSums counts, long max) {}

  private final List<Limit> limits = new ArrayList<>();

  TopologySpread(Tree pod, ClusterLoad cluster) {
    List<Tree> required = constraints(pod, "DoNotSchedule");
    for (Tree constraint : required) {
      String key = constraint.text("topologyKey");
      Selector selector = AffinityTerm.selector(pod, constraint);
      Predicate<NodeLoad> eligible = eligible(pod, constraint).and(hasLabels(required));
      DomainSums counts = counts(key, matching(pod, selector, cluster), eligible);
      cluster.nodes().stream().filter(eligible).forEach(node -> counts.add(key, node, 0));
      long least =
          counts.of(key).size() < constraint.number("minDomains", 1)
              ? 0
              : counts.of(key).stream().min(Comparator.naturalOrder()).orElse(0L);
      long self = selector.matches(pod.labels()) ? 1 : 0;
      limits.add(new Limit(key, counts, least + constraint.number("maxSkew") - self));
    }
  }

  /** Returns why the pod may not go to a node; null if it may. */
  Refusal refusal(NodeLoad node) {
    for (Limit limit : limits) {
      if (!node.hasLabel(limit.key())) {
        return Refusal.unresolvable(MISMATCH + " (missing required label)");
      } else if (limit.counts().at(node) > limit.max()) {
        return Refusal.resolvable(MISMATCH);
      }
    }
    return null;
  }

  /**
   * Returns 100 for the least crowded of some nodes, and less for the others. A node that lacks a
   * label of the pod's own constraints gets 0.
   */
  static long[] scores(Tree pod, List<NodeLoad> nodes, ClusterLoad cluster, ObjectCache objects) {
    List<Tree> own = constraints(pod, "ScheduleAnyway");
    Predicate<NodeLoad> labelled = hasLabels(own);
    List<NodeLoad> scored = own.isEmpty() ? nodes : nodes.stream().filter(labelled).toList();
    Selector peers = pod.has(CONSTRAINTS) ? Selector.EVERYTHING : peers(pod, objects);
    var crowding = new double[scored.size()];
    for (Tree constraint : peers.requirements().isEmpty() ? own : DEFAULTS) {
      Selector selector = own.isEmpty() ? peers : AffinityTerm.selector(pod, constraint);
      addCrowding(
          crowding,
          scored,
          constraint,
          matching(pod, selector, cluster),
          eligible(pod, constraint).and(labelled));
    }
    LongSummaryStatistics range =
        Arrays.stream(crowding).mapToLong(Math::round).summaryStatistics();
    long max = range.getMax();
    var scores = new long[nodes.size()];
    for (int i = 0, next = 0; next < scored.size(); i++) {
      if (nodes.get(i).equals(scored.get(next))) {
        long aboveLeast = Math.round(crowding[next++]) - range.getMin();
        scores[i] = max == 0 ? NodeScores.MAX : NodeScores.MAX * (max - aboveLeast) / max;
      }
    }
    return scores;
  }

  /** A pod weighs more among many domains, and less beside a large permitted skew. */
  private static void addCrowding(
      double[] crowding,
      List<NodeLoad> nodes,
      Tree constraint,
      List<Map<NodeLoad, Integer>> groups,
      Predicate<NodeLoad> eligible) {
    String key = constraint.text("topologyKey");
    if (nodes.stream().noneMatch(node -> node.hasLabel(key))) {
      return;
    }
    boolean byNode = key.equals(Nodes.HOSTNAME);
    ToLongFunction<NodeLoad> count =
        byNode ? node -> podsOn(node, groups) : counts(key, groups, eligible)::at;
    long domains =
        byNode
            ? nodes.size()
            : nodes.stream().map(node -> node.labels.value(key)).distinct().count();
    double weight = StrictMath.log((double) (domains + 2));
    double skew = (double) (constraint.number("maxSkew") - 1);
    for (int i = 0; i < crowding.length; i++) {
      if (nodes.get(i).hasLabel(key)) {
        crowding[i] += (double) count.applyAsLong(nodes.get(i)) * weight + skew;
      }
    }
  }

  private static long podsOn(NodeLoad node, List<Map<NodeLoad, Integer>> groups) {
    long count = 0;
    for (Map<NodeLoad, Integer> group : groups) {
      count += group.getOrDefault(node, 0);
    }
    return count;
  }

  private static List<Tree> constraints(Tree pod, String whenUnsatisfiable) {
    return pod.trees(CONSTRAINTS).stream()
        .filter(one -> one.text("whenUnsatisfiable").equals(whenUnsatisfiable))
        .toList();
  }

  /** Returns the selectors of the pod's services and of its replica set or stateful set as one. */
  private static Selector peers(Tree pod, ObjectCache objects) {
    Tree reference = Owners.controller(pod);
    Selector selector =
        ApiKind.of(reference)
            .filter(kind -> kind.has("scale"))
            .flatMap(kind -> objects.find(kind, pod.namespace(), reference.text("name")))
            .map(Selector::ofWorkload)
            .orElse(Selector.EVERYTHING);
    for (Tree service : objects.in(ApiKind.SERVICE, pod.namespace())) {
      Tree labels = service.tree("spec.selector");
      if (labels.keys().stream().allMatch(key -> labels.get(key).equals(pod.labels().get(key)))) {
        selector = selector.and(Selector.ofLabels(labels));
      }
    }
    return selector;
  }

  /** Unlike elsewhere, an empty selector matches no pod. */
  private static List<Map<NodeLoad, Integer>> matching(
      Tree pod, Selector selector, ClusterLoad cluster) {
    return selector.requirements().isEmpty()
        ? List.of()
        : cluster.matching(
            selector, group -> !group.terminating() && group.namespace().equals(pod.namespace()));
  }

  private static DomainSums counts(
      String key, List<Map<NodeLoad, Integer>> groups, Predicate<NodeLoad> eligible) {
    var counts = new DomainSums();
    for (Map<NodeLoad, Integer> group : groups) {
      group.forEach((node, count) -> {
        if (eligible.test(node)) {
          counts.add(key, node, count);
        }
      });
    }
    return counts;
  }

  private static Predicate<NodeLoad> hasLabels(List<Tree> constraints) {
    List<String> keys = constraints.stream().map(one -> one.text("topologyKey")).toList();
    return keys.isEmpty() ? _ -> true : node -> keys.stream().allMatch(node::hasLabel);
  }

  /** Returns the nodes that count according to a constraint's two policies. */
  private static Predicate<NodeLoad> eligible(Tree pod, Tree constraint) {
    Tree spec = pod.tree("spec");
    boolean byAffinity =
        !constraint.text("nodeAffinityPolicy").equals("Ignore") && NodeFilters.isSelective(spec);
    boolean byTaints = constraint.text("nodeTaintsPolicy").equals("Honor");
    return node ->
        (!byAffinity || Nodes.isSelected(spec, node.node))
            && (!byTaints || Nodes.tolerates(spec, node.taints));
  }
}
