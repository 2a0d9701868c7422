package dev.swarmsim.simulator.swarm.world;

import dev.swarmsim.simulator.check.SwarmObserver;

/**
 * Receives the events of a world. It must not change the world: a run has the same trace with and
 * without observers.
 */
public interface WorldObserver extends SwarmObserver {
  /** The subject of a log line. */
  enum Topic {
    /** The start or end of a fault. */
    FAULT,
    /** Elections, leaders, terms. */
    RAFT,
    /** A node's state in the swarm. */
    NODE,
    /** Tasks that start, end and move. */
    TASK
  }

  /** Called when a batch of messages reaches a machine. */
  default void delivered(long timeNanos, String from, String to) {}

  /**
   * Called for each line of the run's log.
   *
   * @param node the node that the line is about; empty for none
   */
  default void logged(long timeNanos, Topic topic, String node, String text) {}

  /** Called when machines or links change state, and once after all machines have booted. */
  default void machinesChanged() {}

  /**
   * Called when a fault ends.
   *
   * @param id the name of its step
   * @param effect a description of its effect; empty if it had none
   */
  default void faultEnded(long timeNanos, String id, String effect) {}
}
