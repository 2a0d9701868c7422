package dev.swarmsim.raft;

/**
 * The rules for election timers, stale messages and the order of writing and sending. Both sets are
 * safe; they differ in how long a group is without a leader.
 */
public enum ElectionRules {
  /**
   * The rules of the Raft paper, and the library's default. A rejected candidate does not delay the
   * voter's own election, a stale candidate receives the current term (§5.1, §5.2), and a leader
   * sends while it writes (dissertation §10.2.1).
   */
  PAPER,

  /**
   * The rules of etcd/raft as SwarmKit drives it.
   *
   * <ul>
   *   <li>Entering a later term restarts the election timer, so a candidate that cannot win delays
   *       those that can.
   *   <li>Stale vote requests and snapshots get no reply. A stale leader gets one only with
   *       check-quorum or pre-vote.
   *   <li>A heartbeat, a granted vote or a pre-vote restarts the timer without drawing a new
   *       timeout.
   *   <li>Every message waits for the writes before it, so a member whose disk hangs falls silent.
   * </ul>
   */
  ETCD
}
