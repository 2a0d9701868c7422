package dev.swarmsim.testkit.raft;

/**
 * What operators, disks and clients do to a group in operation, besides faults. A {@link
 * SimulatedGroup} has none of these unless {@link SimulatedGroup#operations} names them. Later
 * releases may add constants, so a {@code switch} needs a default.
 */
public enum GroupOperation {
  /** Demotes voters to learners and promotes them again, singly or in a joint change. */
  CHANGE_MEMBERS,

  /** Transfers the leadership to a random voter. */
  TRANSFER_LEADERSHIP,

  /**
   * A member loses its disk for good. It is removed, and a new one joins as a learner and becomes a
   * voter. This happens up to twice in a run, and only while the other voters are a quorum.
   */
  REPLACE_MEMBER,

  /**
   * Snapshots take up to a second, and the limits of the log are a few entries in the heap and a
   * few dozen on disk. Members then read entries from disk and reject proposals.
   */
  SLOW_SNAPSHOTS,

  /**
   * Clients close, also during a call, and new ones take their place. Their last commands arrive
   * again later, and the members cache only a few results.
   */
  CLOSE_CLIENTS,

  /**
   * The disk of one member is emptied, and the member starts as usual, also during the founding or
   * a change of the members. It must stop, and is then replaced; if it has taken the quorum with
   * it, a new cluster is forced. This happens only if each quorum has another member with a disk.
   */
  EMPTY_DISK
}
