package dev.swarmsim.simulator.run.explain;

import dev.swarmsim.simulator.run.quorum.RaftGroupTable;
import dev.swarmsim.simulator.run.repair.RepairGuide;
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

  /**
   * Returns the guide from which the advice is built. The default guide knows only the members, and
   * the commands above.
   */
  default RepairGuide guide(RaftGroupTable groups) {
    return new PlainRepairGuide(this, groups);
  }
}
