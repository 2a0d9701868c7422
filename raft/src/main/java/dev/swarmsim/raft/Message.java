package dev.swarmsim.raft;

import com.google.protobuf.ByteString;
import java.util.List;

/** Message between members. Every message carries its sender's term. */
public sealed interface Message {
  /**
   * Returns the sender's term or, in a pre-vote request and a granting reply, the proposed term.
   */
  long term();

  /** Tests whether an election would succeed, without changing any term (dissertation §9.6). */
  record PreVoteRequest(long term, LogPosition tip) implements Message {}

  /** Reply to a {@link PreVoteRequest}. */
  record PreVoteReply(long term, boolean granted) implements Message {}

  /**
   * Requests a vote (§5.2).
   *
   * @param tip last position of the candidate's log
   * @param transfer whether a leadership transfer triggered the election, so that voters do not
   *     wait for the leader to time out
   */
  record VoteRequest(long term, LogPosition tip, boolean transfer) implements Message {}

  /** Reply to a {@link VoteRequest}. */
  record VoteReply(long term, boolean granted) implements Message {}

  /**
   * Replicates entries (§5.3).
   *
   * @param previous the entry right before {@code entries}
   * @param commit the leader's commit index
   */
  record AppendRequest(long term, LogPosition previous, List<Entry> entries, long commit)
      implements Message {
    public AppendRequest {
      entries = List.copyOf(entries);
    }
  }

  /**
   * The follower's log matches the leader's up to {@code match}, and that part is durable.
   *
   * @param match the last index covered by the request
   */
  record AppendAccepted(long term, long match) implements Message {}

  /**
   * The follower's log does not contain the request's {@code previous} entry.
   *
   * @param previous index of that entry
   * @param hint the last position at or before {@code previous} where the logs may match
   */
  record AppendRejected(long term, long previous, LogPosition hint) implements Message {}

  /**
   * Periodic message that maintains leadership.
   *
   * @param commit the leader's commit index, capped at this follower's match index
   * @param round number of the heartbeat round, echoed in the reply
   */
  record Heartbeat(long term, long commit, long round) implements Message {}

  /**
   * Reply to a {@link Heartbeat}.
   *
   * @param round the heartbeat's round, or 0 if the heartbeat was from an older term
   * @param clockNanos the sender's clock reading, used by the leader to detect drift
   */
  record HeartbeatReply(long term, long round, long clockNanos) implements Message {}

  /**
   * One chunk of a snapshot (§7).
   *
   * @param last the last entry that the snapshot includes
   * @param configuration the membership at that entry
   * @param offset byte offset of {@code data} in the snapshot
   * @param done whether this is the last chunk
   * @param checksum CRC-32C of the whole snapshot data, verified after the last chunk
   */
  record SnapshotChunk(
      long term,
      LogPosition last,
      Configuration configuration,
      long offset,
      ByteString data,
      boolean done,
      int checksum)
      implements Message {}

  /**
   * Reply to a {@link SnapshotChunk}.
   *
   * @param last identifies the snapshot
   * @param next the byte offset that the follower expects next
   */
  record SnapshotReply(long term, LogPosition last, long next) implements Message {}

  /**
   * Requests a read index: how far the log must be applied before a read is served (dissertation
   * §6.4).
   *
   * @param number the sender's request number; a reply also covers all earlier requests
   */
  record ReadRequest(long term, long number) implements Message {}

  /**
   * Reply to the {@link ReadRequest} with this number.
   *
   * @param index the commit index at a time when leadership was confirmed
   */
  record ReadReply(long term, long number, long index) implements Message {}

  /** Makes the receiver start an election immediately (dissertation §3.10). */
  record TimeoutNow(long term) implements Message {}
}
