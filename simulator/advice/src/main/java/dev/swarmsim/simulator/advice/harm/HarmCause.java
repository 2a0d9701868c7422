package dev.swarmsim.simulator.advice.harm;

/** The type of a harm's reason. Decisions read this, and never the reason's text. */
public enum HarmCause {
  /** The nodes that suit a replica lack the resources for it. */
  NO_ROOM,
  /** The scheduler rejects each node for something other than resources. */
  NO_PLACE,
  /** A network has no free address. */
  NO_ADDRESS,
  /** A quota does not admit a replica. */
  QUOTA,
  /** A replica stays on a lost node, and gets no successor meanwhile. */
  STRANDED,
  /** The restart policy allows no replacement. */
  RESTART_POLICY,
  /** The user has paused the rollout. */
  PAUSED,
  /** The image cannot be pulled. */
  IMAGE,
  /** A secret, or a key of one, is missing. */
  SECRET,
  /** A replica on another live node uses the disk. */
  DISK_IN_USE,
  /** A container exits or does not become ready, and the orchestrator does not say why. */
  PROGRAM,
  /** A route leads to a service that does not exist. */
  NO_SERVICE,
  /** A route selects no workload. */
  NO_BACKEND,
  /** A route leads to a replica, and not to its successor. */
  NOT_ROUTED,
  /** A service has no endpoint, or a wrong one, although its workloads are ready. */
  ENDPOINTS,
  /** A network policy closes a route. */
  NETWORK_POLICY,
  /**
   * A directory has moved from one lasting storage to another, to which its files can be copied.
   */
  NEW_STORAGE,
  /** Anything on which no decision depends. */
  OTHER;

  /** Returns whether the scheduler has found no node. */
  public boolean isUnplaced() {
    return this == NO_ROOM || this == NO_PLACE;
  }
}
