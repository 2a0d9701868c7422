package dev.swarmsim.simulator.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The machines at the start.
 *
 * @param managers m1, m2, ..., or under Kubernetes cp1, cp2, ...: at least one
 * @param workers w1, w2, ...
 * @param spares n1, n2, ...: in no swarm yet
 */
public record ClusterPlan(NodeGroup managers, NodeGroup workers, NodeGroup spares) {
  /** The largest number of managers that a scenario file or a session can have. */
  public static final int MAX_MANAGERS = 99;

  /** Each node takes a /24 from 10.244.0.0 to the end of 10.0.0.0/8. */
  private static final int MAX_KUBERNETES_NODES = 3000;

  /**
   * The Engine label of the managers' group that names the orchestrator, since a released record
   * gains no component. No machine and no file has it.
   */
  static final String ORCHESTRATOR_LABEL = "dev.swarmsim.orchestrator";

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

  /** Returns what runs on the machines. */
  public Orchestrator orchestrator() {
    String name = managers.engineLabels().get(ORCHESTRATOR_LABEL);
    return name == null ? Orchestrator.SWARM : Orchestrator.named(name).orElseThrow();
  }

  /** Returns the same machines with another orchestrator. */
  public ClusterPlan runBy(Orchestrator other) {
    return new ClusterPlan(
        managers.withEngineLabel(
            ORCHESTRATOR_LABEL,
            Optional.of(other)
                .filter(one -> one != Orchestrator.SWARM)
                .map(Orchestrator::toString)),
        workers,
        spares);
  }

  /** Returns why the orchestrator cannot run on these machines. */
  public Optional<String> problem() {
    int machines = managers.count() + workers.count();
    if (orchestrator() == Orchestrator.SWARM) {
      return Optional.empty();
    } else if (imported().isPresent() || spares.count() > 0) {
      return Optional.of(
          "Kubernetes runs only on managers and workers; omit spare nodes and imported clusters");
    }
    return Optional.of(
            "Kubernetes can have at most %d nodes, not %d"
                .formatted(MAX_KUBERNETES_NODES, machines))
        .filter(problem -> machines > MAX_KUBERNETES_NODES);
  }

  /** Returns this cluster with other spare machines. */
  public ClusterPlan withSpares(NodeGroup group) {
    return new ClusterPlan(managers, workers, group);
  }

  /** Returns every machine: managers, workers, spare ones. */
  public List<NodePlan> nodes() {
    var nodes = new ArrayList<NodePlan>();
    add(nodes, orchestrator().managerPrefix(), NodePlan.Part.MANAGER, managers);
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
        managers.withHosts(orchestrator().managerPrefix(), setups),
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
