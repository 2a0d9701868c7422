package dev.swarmsim.raft;

/**
 * Read-only view of a leader's replication progress for one follower.
 *
 * @param id the follower
 * @param sending replication mode
 * @param match last index at which the follower's log is known to match the leader's
 * @param next index of the next entry to send
 * @param unanswered number of appends in flight
 * @param heardNanos time of the follower's last message, on the leader's clock
 */
public record FollowerStatus(
    MemberId id, Sending sending, long match, long next, int unanswered, long heardNanos) {
  /** Replication mode. */
  public enum Sending {
    /** One append at a time, to find where the logs match. */
    PROBE,
    /** Pipelined appends. */
    REPLICATE,
    /** A snapshot, one chunk at a time. */
    SNAPSHOT
  }
}
