package dev.swarmsim.simulator.run.diagram;

import java.util.Optional;

/** The recording as an {@link ObjectDrawing} sees it: its rows, and the other writers. */
public interface DiagramCanvas {
  DiagramRows rows();

  DiagramWorkloads workloads();

  /** Reports that a unit has started or ended on a machine. */
  void unitChanged(String node);

  /** Reports that a container has started or ended somewhere. */
  void containersChanged();

  /** Asks for a call of {@link ObjectDrawing#poll} within a moment. */
  void pollSoon();

  /**
   * Records the response to a change that a client has requested.
   *
   * @param words what it has asked for, such as "create service"
   */
  void answered(String node, String words, long calledNanos, Optional<String> error);

  /** Returns the number of a member's Raft group; a forced new cluster has a higher one. */
  long groupOf(String node);

  /** Returns whether a Raft group still has a member, running or not. */
  boolean hasGroup(long group);

  /** Returns the running member with the newest state. */
  Optional<String> newestMember();
}
