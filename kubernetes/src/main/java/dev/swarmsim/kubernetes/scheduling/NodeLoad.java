package dev.swarmsim.kubernetes.scheduling;

import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.PodHostPort;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** A node and the sums of what its pods take. */
final class NodeLoad {
  final String name;

  /** The pods that are bound or assumed to be, by uid. */
  final SortedMap<String, PodDemand> pods = new TreeMap<>();

  /** The pods that wait for their victims to leave this node, by uid. They are in no sum. */
  final SortedMap<String, PodDemand> nominated = new TreeMap<>();

  final List<PodHostPort> ports = new ArrayList<>();
  final SortedMap<String, Long> others = new TreeMap<>();

  /** The node's object; empty while only pods name it. */
  Tree node = Tree.EMPTY;

  Tree labels = Tree.EMPTY;
  List<Tree> taints = List.of();
  boolean cordoned;
  long maxCpuMillis;
  long maxMemoryBytes;
  long maxPods;
  long cpuMillis;
  long memoryBytes;
  long scoredCpuMillis;
  long scoredMemoryBytes;

  NodeLoad(String name) {
    this.name = name;
  }

  void describe(Tree changed) {
    node = changed;
    labels = node.labels();
    taints = Nodes.taints(node);
    cordoned = node.flag("spec.unschedulable");
    maxCpuMillis = allocatable("cpu").millis();
    maxMemoryBytes = allocatable("memory").units();
    maxPods = allocatable("pods").units();
  }

  boolean exists() {
    return !node.isEmpty();
  }

  boolean hasLabel(String key) {
    return labels.get(key) != null;
  }

  Quantity allocatable(String resource) {
    return Quantity.parse(node.tree("status.allocatable").value(resource));
  }

  /** Adds a pod for the sign 1, and removes it for -1. */
  void count(PodDemand demand, int sign) {
    pods.compute(demand.uid(), (_, _) -> sign == 1 ? demand : null);
    demand.ports().forEach(sign == 1 ? ports::add : ports::remove);
    demand.others().forEach((resource, amount) -> others.merge(resource, sign * amount, Long::sum));
    cpuMillis += sign * demand.cpuMillis();
    memoryBytes += sign * demand.memoryBytes();
    scoredCpuMillis += sign * demand.scoredCpuMillis();
    scoredMemoryBytes += sign * demand.scoredMemoryBytes();
  }
}
