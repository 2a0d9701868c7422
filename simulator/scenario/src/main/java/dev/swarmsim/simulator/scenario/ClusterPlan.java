package dev.swarmsim.simulator.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The machines at the start.
 *
 * @param managers m1, m2, ...: at least one
 * @param workers w1, w2, ...
 * @param spares n1, n2, ...: in no swarm yet
 */
public record ClusterPlan(NodeGroup managers, NodeGroup workers, NodeGroup spares) {
  /** The largest number of managers that a scenario file or a session can have. */
  public static final int MAX_MANAGERS = 99;

  /**
   * Returns the cluster of a swarm file. Its machines keep their names, and their number is fixed.
   */
  public static ClusterPlan of(ImportedCluster swarm) {
    return new ClusterPlan(
        NodeGroup.of(swarm, NodePlan.Part.MANAGER),
        NodeGroup.of(swarm, NodePlan.Part.WORKER),
        NodeGroup.of(0));
  }

  /** Returns the swarm file that the managers and workers come from, if any. */
  public Optional<ImportedCluster> imported() {
    return managers.host().origin();
  }

  /** Returns this cluster with other spare machines. */
  public ClusterPlan withSpares(NodeGroup group) {
    return new ClusterPlan(managers, workers, group);
  }

  /** Returns every machine: managers, workers, spare ones. */
  public List<NodePlan> nodes() {
    var nodes = new ArrayList<NodePlan>();
    add(nodes, "m", NodePlan.Part.MANAGER, managers);
    add(nodes, "w", NodePlan.Part.WORKER, workers);
    add(nodes, "n", NodePlan.Part.SPARE, spares);
    return List.copyOf(nodes);
  }

  /** Returns the names of {@link #nodes()}. */
  public List<String> names() {
    return nodes().stream().map(NodePlan::name).toList();
  }

  /** Returns this cluster with setups by machine name; all other machines get their group's. */
  public ClusterPlan withHosts(Map<String, HostSetup> setups) {
    return new ClusterPlan(
        managers.withHosts("m", setups),
        workers.withHosts("w", setups),
        spares.withHosts("n", setups));
  }

  NodeGroup group(NodePlan.Part part) {
    return switch (part) {
      case MANAGER -> managers;
      case WORKER -> workers;
      case SPARE -> spares;
    };
  }

  private static void add(
      List<NodePlan> nodes, String prefix, NodePlan.Part part, NodeGroup group) {
    for (int i = 1; i <= group.count(); i++) {
      nodes.add(group.node(prefix, part, i));
    }
  }
}
