package dev.swarmsim.kubernetes.scheduling;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.PodHostPort;
import dev.swarmsim.kubernetes.object.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides whether a node can take one pod. A node counts for the first filter that it fails. After
 * a change of the cluster, new filters are needed.
 */
final class NodeFilters {
  private static final Tree CORDON = Nodes.taint(Nodes.UNSCHEDULABLE, "NoSchedule");

  private final PodDemand demand;
  private final Tree spec;
  private final ClusterLoad cluster;
  private final ObjectCache objects;
  private final boolean selective;
  private final ClaimFilter volumes;
  private final TopologySpread spread;
  private final PodAffinity affinity;

  NodeFilters(PodDemand demand, ClusterLoad cluster, ObjectCache objects) {
    this.demand = demand;
    this.spec = demand.pod().tree("spec");
    this.cluster = cluster;
    this.objects = objects;
    this.selective = isSelective(spec);
    this.volumes = new ClaimFilter(demand.pod(), cluster, objects);
    this.spread = new TopologySpread(demand.pod(), cluster);
    this.affinity = new PodAffinity(demand, cluster, objects);
  }

  static boolean isSelective(Tree spec) {
    return spec.has("nodeSelector") || spec.has(Nodes.REQUIRED_AFFINITY);
  }

  ClaimFilter volumes() {
    return volumes;
  }

  /** Returns why no node at all can take the pod. */
  Optional<String> obstacle() {
    return named()
        .filter(Set::isEmpty)
        .map(_ -> "pod affinity terms conflict")
        .or(volumes::obstacle);
  }

  /** Returns the nodes to examine. A daemon set's pod names its only one. */
  List<NodeLoad> candidates() {
    return named()
        .map(names -> names.stream().map(cluster::node).filter(NodeLoad::exists).toList())
        .orElseGet(cluster::nodes);
  }

  /** Returns the names that the required affinity allows, if each of its terms has some. */
  private Optional<Set<String>> named() {
    List<Tree> terms = spec.tree(Nodes.REQUIRED_AFFINITY).trees("nodeSelectorTerms");
    var names = new TreeSet<String>();
    for (Tree term : terms) {
      List<List<String>> lists =
          term.trees("matchFields").stream()
              .filter(one -> one.text("operator").equals("In"))
              .map(one -> one.texts("values"))
              .toList();
      if (lists.isEmpty()) {
        return Optional.empty();
      }
      lists.getFirst().stream()
          .filter(name -> lists.stream().allMatch(list -> list.contains(name)))
          .forEach(names::add);
    }
    return terms.isEmpty() ? Optional.empty() : Optional.of(names);
  }

  /**
   * Returns why a node cannot take the pod; null if it can. It must fit both with and without the
   * pods of at least its priority that are nominated for the node, since they may never come.
   */
  Refusal refusal(NodeLoad node) {
    if (node.nominated.isEmpty()) {
      return firstRefusal(node);
    }
    List<PodDemand> expected =
        node.nominated.values().stream()
            .filter(one -> one.priority() >= demand.priority())
            .toList();
    expected.forEach(one -> cluster.add(one, node));
    Refusal refusal = new NodeFilters(demand, cluster, objects).firstRefusal(node);
    expected.forEach(one -> cluster.remove(one.uid()));
    return refusal == null ? firstRefusal(node) : refusal;
  }

  private Refusal firstRefusal(NodeLoad node) {
    if (node.cordoned && Nodes.toleration(spec, CORDON).isEmpty()) {
      return Refusal.unresolvable(NodeObstacle.CORDON.text());
    } else if (!Nodes.tolerates(spec, node.taints)) {
      return Refusal.unresolvable(NodeObstacle.TAINT.text());
    } else if (selective && !Nodes.isSelected(spec, node.node)) {
      return Refusal.unresolvable(NodeObstacle.SELECTOR.text());
    }
    for (PodHostPort port : demand.ports()) {
      if (node.ports.stream().anyMatch(port::conflictsWith)) {
        return Refusal.resolvable(NodeObstacle.HOST_PORT.text());
      }
    }
    Refusal refusal = resources(node);
    refusal = refusal == null ? volumes.refusal(node) : refusal;
    refusal = refusal == null ? spread.refusal(node) : refusal;
    return refusal == null ? affinity.refusal(node) : refusal;
  }

  private Refusal resources(NodeLoad node) {
    var reasons = new ArrayList<String>();
    if (node.pods.size() >= node.maxPods) {
      reasons.add(NodeObstacle.POD_LIMIT.text());
    }
    if (demand.cpuMillis() > Math.max(0, node.maxCpuMillis - node.cpuMillis)) {
      reasons.add(NodeObstacle.RESOURCE.text() + "cpu");
    }
    if (demand.memoryBytes() > Math.max(0, node.maxMemoryBytes - node.memoryBytes)) {
      reasons.add(NodeObstacle.RESOURCE.text() + "memory");
    }
    boolean fitsAlone =
        demand.cpuMillis() <= node.maxCpuMillis && demand.memoryBytes() <= node.maxMemoryBytes;
    for (Map.Entry<String, Long> other : demand.others().entrySet()) {
      long room = node.allocatable(other.getKey()).units();
      fitsAlone &= other.getValue() <= room;
      if (other.getValue() > room - node.others.getOrDefault(other.getKey(), 0L)) {
        reasons.add(NodeObstacle.RESOURCE.text() + other.getKey());
      }
    }
    return reasons.isEmpty() ? null : new Refusal(reasons, fitsAlone);
  }
}
