package dev.swarmsim.simulator.scenario;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A swarm file or a cluster file, as far as the scenario language needs it. Equal texts give equal
 * instances.
 */
public interface ImportedCluster {
  /** Returns the content of the file. */
  String text();

  /** Returns the machines with this role: those that are up first, and then by name. */
  List<NodePlan> machines(NodePlan.Part part);

  /** Returns what runs the cluster; empty for the default orchestrator. */
  default Optional<OrchestratorProfile> orchestrator() {
    return Optional.empty();
  }

  /**
   * Returns the file without private values and without a hash key in it, for use in a shared
   * scenario.
   *
   * @param key a random key for the hashes, which the result does not contain
   */
  default ImportedCluster withoutValues(String key) {
    return this;
  }

  /** Returns whether a provider runs the control plane, on machines that are no nodes. */
  default boolean isManaged() {
    return false;
  }

  /** Returns the names of the services. */
  List<String> serviceNames();

  /** Returns a scenario in which this swarm runs for a minute, without steps. */
  default ScenarioSpec spec(String name) {
    return ScenarioSpec.on(ClusterLayout.of(this), name)
        .endsNanos(TimeUnit.MINUTES.toNanos(1))
        .build();
  }

  /** Parser of swarm files. */
  @FunctionalInterface
  interface Parser {
    /**
     * Parses a swarm file.
     *
     * @throws IllegalArgumentException with a message for users, if it is invalid
     */
    ImportedCluster parse(String text);
  }
}
