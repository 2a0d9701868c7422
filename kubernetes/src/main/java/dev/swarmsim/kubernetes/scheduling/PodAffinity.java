package dev.swarmsim.kubernetes.scheduling;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Selector;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * The filter and the score for affinities between pods: those of one pod, and those that placed
 * pods have to it. A terminating pod counts until it is gone.
 */
final class PodAffinity {
  private final List<AffinityTerm> attracting;
  private final DomainSums companions = new DomainSums();
  private final DomainSums rivals = new DomainSums();
  private final DomainSums repelling = new DomainSums();

  /** The first pod of a group that must be together may go to any domain. */
  private final boolean first;

  PodAffinity(PodDemand demand, ClusterLoad cluster, ObjectCache objects) {
    attracting = demand.terms().stream().filter(AffinityTerm::attracts).toList();
    for (AffinityTerm term : attracting) {
      // Only a pod that meets all required terms is a companion.
      cluster
          .matching(
              attracting.stream().map(AffinityTerm::pods).reduce(term.pods(), Selector::and),
              group -> attracting.stream().allMatch(one -> one.covers(group.namespace(), objects)))
          .forEach(pods -> companions.addPods(term.key(), pods, 1));
    }
    first =
        companions.isEmpty()
            && attracting.stream().allMatch(term -> term.selects(demand.pod(), objects));
    for (AffinityTerm term : demand.terms()) {
      if (term.repels()) {
        selected(term, cluster, objects).forEach(pods -> rivals.addPods(term.key(), pods, 1));
      }
    }
    cluster.forEachTerm((term, pods) -> {
      if (term.repels() && term.selects(demand.pod(), objects)) {
        repelling.addPods(term.key(), pods, 1);
      }
    });
  }

  private static List<Map<NodeLoad, Integer>> selected(
      AffinityTerm term, ClusterLoad cluster, ObjectCache objects) {
    return cluster.matching(term.pods(), group -> term.covers(group.namespace(), objects));
  }

  /** Returns why the pod may not go to a node; null if it may. */
  Refusal refusal(NodeLoad node) {
    for (AffinityTerm term : attracting) {
      if (!node.hasLabel(term.key()) || (!first && companions.at(term.key(), node) == 0)) {
        return Refusal.unresolvable(NodeObstacle.AFFINITY.text());
      }
    }
    if (rivals.at(node) > 0) {
      return Refusal.resolvable(NodeObstacle.ANTI_AFFINITY.text());
    }
    return repelling.at(node) > 0 ? Refusal.resolvable(NodeObstacle.REPELLED.text()) : null;
  }

  /** Returns 100 for the most attractive of some nodes, and 0 for the least attractive. */
  static long[] scores(
      PodDemand demand, List<NodeLoad> nodes, ClusterLoad cluster, ObjectCache objects) {
    var weights = new DomainSums();
    for (AffinityTerm term : demand.terms()) {
      if (!term.required()) {
        selected(term, cluster, objects)
            .forEach(pods -> weights.addPods(term.key(), pods, term.weight()));
      }
    }
    cluster.forEachTerm((term, pods) -> {
      if (!term.repels() && term.selects(demand.pod(), objects)) {
        weights.addPods(term.key(), pods, term.weight());
      }
    });
    long[] sums = NodeScores.each(nodes, weights::at);
    long least = Arrays.stream(sums).min().orElseThrow();
    Arrays.setAll(sums, i -> sums[i] - least);
    return NodeScores.ofHighest(sums);
  }
}
