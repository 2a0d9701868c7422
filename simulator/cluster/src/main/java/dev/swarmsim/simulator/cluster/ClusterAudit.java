package dev.swarmsim.simulator.cluster;

import dev.swarmsim.simulator.machine.CommandClient;
import java.util.List;
import java.util.Optional;

/**
 * What an orchestrator supplies to the goals of an exercise. Calling it changes nothing.
 *
 * <p>Internal: not a supported API.
 */
public interface ClusterAudit {
  /** For software without objects of its own. */
  ClusterAudit NONE = new ClusterAudit() {};

  /**
   * A reason why a cluster is not healthy.
   *
   * @param subject the name by which an exception covers it
   * @param text states what is wrong, and gives no advice
   */
  record Defect(String subject, String text) {}

  /** Returns its nodes, and the objects that users have made. */
  default List<Asset> assets() {
    return List.of();
  }

  /** Like {@link #assets}, but if all its data is lost, returns what it had last. */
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
   * Runs a reading command of its client on the stored objects, without a message or an event.
   *
   * @return empty if nothing can be read now
   */
  default Optional<CommandClient.Result> read(String command) {
    return Optional.empty();
  }
}
