package dev.swarmsim.kubernetes.scheduling;

import dev.swarmsim.kubernetes.control.VolumeMatching;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** The nodes with their pods, and where the pods with each set of labels and each affinity are. */
final class ClusterLoad {
  /** Pods that selectors cannot tell apart. */
  record Group(String namespace, Tree labels, boolean terminating) {}

  final VolumeMatching volumes = new VolumeMatching();

  private final SortedMap<String, NodeLoad> byName = new TreeMap<>();

  /** The nodes of pods, by the pod's uid. */
  private final Map<String, NodeLoad> placed = new LinkedHashMap<>();

  private final Map<String, NodeLoad> nominated = new LinkedHashMap<>();
  private final Map<Group, Map<NodeLoad, Integer>> groups = new LinkedHashMap<>();
  private final Map<String, Set<Group>> groupsByLabel = new LinkedHashMap<>();
  private final Map<AffinityTerm, Map<NodeLoad, Integer>> terms = new LinkedHashMap<>();
  private final Map<String, Map<NodeLoad, Integer>> claimUsers = new LinkedHashMap<>();

  /** Null after a node was added or removed. */
  private List<NodeLoad> nodes;

  /** Returns the nodes that exist, by name. */
  List<NodeLoad> nodes() {
    if (nodes == null) {
      nodes = byName.values().stream().filter(NodeLoad::exists).toList();
    }
    return nodes;
  }

  NodeLoad node(String name) {
    return byName.computeIfAbsent(name, NodeLoad::new);
  }

  /** Sets a node's object; empty if it was deleted. */
  void describe(String name, Tree node) {
    nodes = node(name).exists() && !node.isEmpty() ? nodes : null;
    node(name).describe(node);
  }

  void add(PodDemand demand, NodeLoad node) {
    placed.put(demand.uid(), node);
    count(demand, node, 1);
  }

  /** Removes a pod, and returns the node that it was on. */
  Optional<NodeLoad> remove(String uid) {
    Optional<NodeLoad> node = Optional.ofNullable(placed.remove(uid));
    node.ifPresent(one -> count(one.pods.get(uid), one, -1));
    return node;
  }

  void nominate(PodDemand demand, NodeLoad node) {
    nominated.put(demand.uid(), node);
    node.nominated.put(demand.uid(), demand);
  }

  /** Ends the nomination of a pod, and returns its node. */
  Optional<NodeLoad> withdraw(String uid) {
    Optional<NodeLoad> node = Optional.ofNullable(nominated.remove(uid));
    node.ifPresent(one -> one.nominated.remove(uid));
    return node;
  }

  private void count(PodDemand demand, NodeLoad node, int sign) {
    node.count(demand, sign);
    Tree pod = demand.pod();
    demand.terms().forEach(term -> count(terms, term, node, sign));
    Pods.claims(pod).forEach(claim -> count(claimUsers, pod.namespace() + "/" + claim, node, sign));
    var group = new Group(pod.namespace(), pod.labels(), pod.isDeleting());
    boolean known = groups.containsKey(group);
    count(groups, group, node, sign);
    if (known != groups.containsKey(group)) {
      for (String label : Selector.ofLabels(pod.labels()).fixedLabels()) {
        Set<Group> members = groupsByLabel.computeIfAbsent(label, _ -> new LinkedHashSet<>());
        if (!members.add(group)) {
          members.remove(group);
          groupsByLabel.remove(label, Set.of());
        }
      }
    }
  }

  private static <K> void count(
      Map<K, Map<NodeLoad, Integer>> all, K key, NodeLoad node, int sign) {
    all.computeIfAbsent(key, _ -> new LinkedHashMap<>())
        .merge(node, sign, (old, change) -> old + change == 0 ? null : old + change);
    all.remove(key, Map.of());
  }

  /** Returns the number of pods on each node, for each group that matches. */
  List<Map<NodeLoad, Integer>> matching(Selector selector, Predicate<Group> condition) {
    Set<Group> candidates =
        selector.fixedLabels().stream()
            .map(label -> groupsByLabel.getOrDefault(label, Set.of()))
            .min(Comparator.comparingInt(Set::size))
            .orElse(groups.keySet());
    return candidates.stream()
        .filter(group -> selector.matches(group.labels()) && condition.test(group))
        .map(groups::get)
        .toList();
  }

  /** Passes each term that placed pods have, and the number of these pods on each node. */
  void forEachTerm(BiConsumer<AffinityTerm, Map<NodeLoad, Integer>> action) {
    terms.forEach(action);
  }

  /** Returns the number of pods on each node that use the claim with a key. */
  Map<NodeLoad, Integer> users(String claimKey) {
    return claimUsers.getOrDefault(claimKey, Map.of());
  }

  boolean isUsed(Tree claim) {
    return claimUsers.containsKey(claim.key());
  }
}
