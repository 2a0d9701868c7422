package dev.swarmsim.raft.host;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.MemberId;
import java.util.List;
import java.util.Optional;

/**
 * Callbacks for collecting a member's metrics; all default to no-ops. They run on the member's
 * threads, so a slow callback delays the member.
 */
public interface RaftMetrics {
  /** Ignores all events. */
  RaftMetrics NONE = new RaftMetrics() {};

  /** Called when the role, term or known leader changes. */
  default void roleChanged(Effect.Role role, long term, Optional<MemberId> leader) {}

  /** Called for each batch of proposals. */
  default void proposed(int count) {}

  /** Called for each batch of applied entries. */
  default void applied(int count, long lastIndex) {}

  /**
   * Called when a snapshot has replaced the entries up to this index, which now counts as applied.
   */
  default void restored(long lastIndex) {}

  /** Called when a batch of writes is durable, with the time it took. */
  default void written(int writes, long nanos) {}

  /**
   * Called on the leader for each batch of commands that is committed and applied.
   *
   * @param nanos time since the event loop took the first of them from its queue
   */
  default void batchCommitted(int count, long nanos) {}

  /**
   * Called on the leader three times per election timeout, and with an empty list when it steps
   * down.
   */
  default void followerLagMeasured(List<FollowerLag> followers) {}

  /** Called when this member rejects a connection, such as one with an untrusted certificate. */
  default void connectionRejected(String remote, String reason) {}

  /** Called when a peer becomes unreachable, which includes that it rejects this member. */
  default void peerUnreachable(String address, String reason) {}

  /** Called when this member's own snapshot is durable, with the time since its capture. */
  default void snapshotWritten(long index, long bytes, long nanos) {}

  /** Called when a snapshot is taken or restored. 2 GiB and more are reported as 2 GiB. */
  default void snapshot(long index, int bytes) {}

  /** Called when an error stops the member permanently. */
  default void failed(Throwable cause) {}

  /** Called when the member has been closed or has failed. */
  default void memberStopped() {}
}
