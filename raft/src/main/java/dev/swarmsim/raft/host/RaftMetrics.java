package dev.swarmsim.raft.host;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.MemberId;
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

  /** Called when a batch of writes is durable, with the time it took. */
  default void written(int writes, long nanos) {}

  /** Called when a snapshot is taken or restored. */
  default void snapshot(long index, int bytes) {}

  /** Called when an error stops the member permanently. */
  default void failed(Throwable cause) {}
}
