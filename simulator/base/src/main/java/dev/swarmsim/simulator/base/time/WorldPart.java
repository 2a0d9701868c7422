package dev.swarmsim.simulator.base.time;

/**
 * A part of a world's state, as {@link ChangeCounter} counts it. No heartbeat changes any of them.
 */
public enum WorldPart {
  /**
   * Power, processes, clocks, links and disks. The roles and members of the control plane, and all
   * else that decides whether it accepts a write.
   */
  MACHINES,
  /** The objects in the cluster's store, except for the renewal of a lease. */
  OBJECTS,
  /**
   * The containers on the machines, their programs, the routes to them, and the machines' files.
   */
  CONTAINERS
}
