package dev.swarmsim.simulator.explain;

import java.util.List;

/**
 * An orchestrator's commands for the remedies of {@code explain quorum}. Each method returns lines
 * for the shell of one machine, and none if the orchestrator has no such repair.
 */
public interface QuorumRepair {
  /** For software whose members can only be restarted. */
  QuorumRepair NONE = new QuorumRepair() {};

  /** Returns whether a machine that is meant to run a member has lost that member's log. */
  default boolean hasLostData(String node) {
    return false;
  }

  /** Returns whether a member waits for its unlock key. */
  default boolean isLocked(String node) {
    return false;
  }

  /** Returns whether a forced start has failed, so that its daemon must restart to be unlocked. */
  default boolean isDetached(String node) {
    return false;
  }

  /** Returns whether a member has lost the address at which its peers call it. */
  default boolean hasMoved(String node) {
    return false;
  }

  /** Returns whether a member is locked whenever it starts. */
  default boolean startsLocked(String node) {
    return false;
  }

  /** Returns what to rule out before a real cluster is forced, since its copy does not show it. */
  default List<String> beforeForce() {
    return List.of();
  }

  /** Returns why a member cannot be forced, and what helps instead; empty if it can. */
  default List<String> insteadOfForce(String survivor) {
    return List.of();
  }

  /** Makes a running member the only voter of a new cluster, which keeps its data. */
  default List<String> force(String survivor) {
    return List.of();
  }

  /** Begins a cluster of one member from a backup, on a machine with an empty disk. */
  default List<String> restore(String machine) {
    return List.of();
  }

  /**
   * Removes lost machines from a cluster that has a quorum, and adds voters.
   *
   * @param voters the lost machines that still have a vote
   * @param nodes all lost machines that are still listed as nodes
   * @param added how many voters to add
   */
  default List<String> replace(List<String> voters, List<String> nodes, int added) {
    return List.of();
  }
}
