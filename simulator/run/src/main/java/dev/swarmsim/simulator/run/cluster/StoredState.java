package dev.swarmsim.simulator.run.cluster;

import java.util.List;
import java.util.SortedMap;

/**
 * Nodes, workloads and units in the store of one Raft member, for {@code GET /state}. All texts are
 * in the orchestrator's words.
 *
 * @param nodes by the name of their machine
 * @param workloads at most {@link #MAX_WORKLOADS}, sorted by name
 * @param moreWorkloads the number that is left out
 * @param units at most {@link #MAX_UNITS}, those that have ended last
 * @param moreUnits the number that is left out
 */
public record StoredState(
    SortedMap<String, NodeEntry> nodes,
    List<WorkloadEntry> workloads,
    int moreWorkloads,
    List<UnitEntry> units,
    int moreUnits) {
  public static final int MAX_WORKLOADS = 100;
  public static final int MAX_UNITS = 400;

  /** Whether a node is ready, and whether it takes new units. */
  public record NodeEntry(String status, String availability) {}

  /**
   * A service, a deployment or the like.
   *
   * @param desired the number of units; -1 for one on each node
   * @param update the state of its rollout; may be empty
   */
  public record WorkloadEntry(
      String name, String image, String mode, long desired, int running, String update) {}

  /**
   * A task or a pod.
   *
   * @param node empty before it is scheduled
   * @param changedNanos virtual time of the last change of its status
   */
  public record UnitEntry(
      String id,
      String name,
      String workload,
      String node,
      String state,
      String desired,
      long changedNanos,
      String message,
      boolean ended) {}
}
