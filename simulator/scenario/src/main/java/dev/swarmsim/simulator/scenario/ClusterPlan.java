package dev.swarmsim.simulator.scenario;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The machines at the start. Its successor is {@link ClusterLayout}.
 *
 * @param managers m1, m2, ..., or under Kubernetes cp1, cp2, ...: at least one
 * @param workers w1, w2, ...
 * @param spares n1, n2, ...: in no swarm yet
 */
public record ClusterPlan(NodeGroup managers, NodeGroup workers, NodeGroup spares) {
  /** The largest number of managers that a scenario file or a session can have. */
  public static final int MAX_MANAGERS = ClusterLayout.MAX_MANAGERS;

  /**
   * The Engine label of the managers in which this record keeps its orchestrator, as it was
   * released. {@link #toLayout} removes it, so no other code sees it.
   */
  private static final String ORCHESTRATOR_LABEL = "dev.swarmsim.orchestrator";

  /**
   * Returns the cluster of a swarm file. Its machines keep their names, and their number is fixed.
   */
  public static ClusterPlan of(ImportedCluster swarm) {
    return of(ClusterLayout.of(swarm));
  }

  static ClusterPlan of(ClusterLayout layout) {
    OrchestratorProfile orchestrator = layout.orchestrator();
    if (Orchestrator.named(orchestrator.name()).isEmpty()) {
      throw new IllegalArgumentException(
          "a Scenario cannot have the orchestrator %s; use a ScenarioSpec, as from ScenarioReader.readSpec"
              .formatted(orchestrator));
    } else if (layout.staticPods()) {
      throw new IllegalArgumentException(
          "a Scenario cannot hold the key static-pods; use a ScenarioSpec, as from"
              + " ScenarioReader.readSpec");
    }
    Optional<String> label =
        Optional.of(orchestrator.name()).filter(name -> !orchestrator.isDefault());
    return new ClusterPlan(
        layout.managers().withEngineLabel(ORCHESTRATOR_LABEL, label),
        layout.workers(),
        layout.spares());
  }

  /** Returns the same cluster as its successor. */
  public ClusterLayout toLayout() {
    return ClusterLayout.of(
            managers.withEngineLabel(ORCHESTRATOR_LABEL, Optional.empty()), workers, spares)
        .runBy(orchestrator().toProfile());
  }

  /** Returns the swarm file that the managers and workers come from, if any. */
  public Optional<ImportedCluster> imported() {
    return toLayout().imported();
  }

  /** Returns what runs on the machines. */
  public Orchestrator orchestrator() {
    String name = managers.engineLabels().get(ORCHESTRATOR_LABEL);
    return name == null ? Orchestrator.SWARM : Orchestrator.named(name).orElseThrow();
  }

  /** Returns the same machines with another orchestrator. */
  public ClusterPlan runBy(Orchestrator other) {
    return of(toLayout().runBy(other.toProfile()));
  }

  /** Returns why the orchestrator cannot run on these machines. */
  public Optional<String> problem() {
    return toLayout().problem();
  }

  /** Returns this cluster with other spare machines. */
  public ClusterPlan withSpares(NodeGroup group) {
    return new ClusterPlan(managers, workers, group);
  }

  /** Returns every machine: managers, workers, spare ones. */
  public List<NodePlan> nodes() {
    return toLayout().nodes();
  }

  /** Returns the names of {@link #nodes()}. */
  public List<String> names() {
    return toLayout().names();
  }

  /** Returns this cluster with setups by machine name; all other machines get their group's. */
  public ClusterPlan withHosts(Map<String, HostSetup> setups) {
    return of(toLayout().withHosts(setups));
  }
}
