package dev.swarmsim.simulator.run.cluster;

import dev.swarmsim.simulator.machine.CommandClient;
import java.util.List;
import java.util.Optional;

/** An orchestrator's read-only view of its cluster, for checking the goals of an exercise. */
public interface ClusterAudit {
  /** For software without objects of its own. */
  ClusterAudit NONE = new ClusterAudit() {};

  /**
   * A reason why a cluster is not healthy.
   *
   * @param subject the name with which a goal's {@code except} can exclude the defect
   * @param text states what is wrong, and gives no advice
   */
  record Defect(String subject, String text) {}

  /** Returns the cluster's nodes, and the objects that users have created. */
  default List<Asset> assets() {
    return List.of();
  }

  /** Like {@link #assets}, but returns the last known assets if all data is lost. */
  default List<Asset> lastAssets() {
    return assets();
  }

  /** Returns the subjects that a defect may have, besides the machines and the assets. */
  default List<String> programs() {
    return List.of();
  }

  /** Returns the defects that the facts of conditions do not show. */
  default List<Defect> defects() {
    return List.of();
  }

  /**
   * Runs a read-only command of the client on the stored objects, without a message or an event.
   *
   * @return empty if nothing can be read now
   */
  default Optional<CommandClient.Result> read(String command) {
    return Optional.empty();
  }
}
