package dev.swarmsim.kubernetes.scheduling;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/** A sum for each domain. A domain is the nodes that have one value of one label. */
final class DomainSums {
  private final Map<String, Map<String, Long>> byKey = new LinkedHashMap<>();

  /** Adds to the domain of a node, if the node has that label. */
  void add(String key, NodeLoad node, long amount) {
    if (node.labels.get(key) instanceof String value) {
      byKey.computeIfAbsent(key, _ -> new LinkedHashMap<>()).merge(value, amount, Long::sum);
    }
  }

  /** Adds a weight for each of some pods, which are counted by node. */
  void addPods(String key, Map<NodeLoad, Integer> pods, long weight) {
    pods.forEach((node, count) -> add(key, node, weight * count));
  }

  boolean isEmpty() {
    return byKey.isEmpty();
  }

  /** Returns the sums of the domains of one label. */
  Collection<Long> of(String key) {
    return byKey.getOrDefault(key, Map.of()).values();
  }

  long at(String key, NodeLoad node) {
    Map<String, Long> sums = byKey.get(key);
    return sums == null ? 0 : sums.getOrDefault(node.labels.get(key), 0L);
  }

  /** Returns the total of all domains that a node is in. */
  long at(NodeLoad node) {
    long total = 0;
    for (String key : byKey.keySet()) {
      total += at(key, node);
    }
    return total;
  }
}
