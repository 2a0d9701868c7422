package dev.swarmsim.raft;

/** A fault or an operation in a simulated group. */
enum Fault {
  /** Nothing. */
  QUIET,
  /** Partitions the members into two sides. */
  SPLIT,
  /** A leader is cut off from all others. */
  ISOLATE_LEADER,
  /** One member can only receive, or only send. */
  ONE_WAY,
  /** Two sides, and one member that is connected to both. */
  BRIDGE,
  /** A leader is connected to only one other member. */
  LEADER_KEEPS_ONE,
  /** Restores all links. */
  HEAL,
  /** A member loses power, and with it its unsynced writes. */
  CRASH,
  /** A leader loses power. */
  CRASH_LEADER,
  /** A member loses power during a write. */
  CRASH_IN_WRITE,
  /** So does one that has a write in progress, and it restarts immediately. */
  BLINK_IN_WRITE,
  /** Reports a member as unreachable to a leader. */
  UNREACHABLE,
  /** All members together. */
  POWER_LOSS,
  /** A crashed member restarts. */
  RESTART,
  /** Some member's next write fails. */
  WRITE_ERROR,
  /** Some member's disk takes much longer for a while. */
  SLOW_DISK,
  /** An application takes a snapshot. */
  SNAPSHOT,
  /** A leader starts a leadership transfer. */
  TRANSFER,
  /** A change of one member, if a leader accepts it. */
  CHANGE,
  /** Several members in one change. */
  JOINT_CHANGE,
  /** Loss and delay of messages change. */
  WEATHER,
  /** A leader starts a transfer and receives nothing further, so it misses the election. */
  TRANSFER_UNNOTICED,
  /** A member other than a leader crashes and restarts immediately. */
  BLINK_FOLLOWER,
  /**
   * A leader is cut off and its timer fires late, as in a process pause after which a read runs
   * first.
   */
  STALL_LEADER
}
