package dev.swarmsim.raft;

import com.google.protobuf.ByteString;
import java.util.List;

/** Event or request that a {@link RaftNode} processes in one step. */
public sealed interface Input {
  /** The timer for {@link RaftNode#deadlineNanos()} fired. Firing early has no effect. */
  record Woken() implements Input {}

  /** A message arrived. */
  record Received(MemberId from, Message message) implements Input {}

  /** All writes up to and including the {@link Effect.Persist} with this number are durable. */
  record Persisted(long number) implements Input {}

  /**
   * Proposes commands in the given order. Results in {@link Effect.Accepted} for the appended
   * commands and {@link Effect.Refused} for the rest.
   *
   * @param request the host's number for the first command; the rest are numbered consecutively
   */
  record Propose(long request, List<ByteString> commands) implements Input {
    public Propose {
      commands = List.copyOf(commands);
    }

    /** Proposes a single command. */
    public Propose(long request, ByteString command) {
      this(request, List.of(command));
    }
  }

  /**
   * Requests a linearizable read on any member (dissertation §6.4). Results in {@link
   * Effect.ReadReady} or {@link Effect.Refused}. On a follower the read can stay pending for as
   * long as the leader is unchanged.
   */
  record Read(long request) implements Input {}

  /** Requests a membership change. */
  record Change(long request, MembershipChange change) implements Input {}

  /**
   * Requests a leadership transfer (dissertation §3.10). Naming the leader itself cancels a
   * transfer in progress. Results in {@link Effect.TransferEnded} or {@link Effect.Refused}.
   */
  record TransferLeadership(long request, MemberId to) implements Input {}

  /**
   * Clears a follower's leader so that it can vote immediately; term, vote and election timer are
   * unchanged. For hosts that know that the leader is down. Has no effect in other roles or with
   * lease reads.
   */
  record ForgetLeader() implements Input {}

  /**
   * The application took a snapshot, so the log up to it can be compacted.
   *
   * @param appliedIndex the last index that the state includes
   * @param data the application's state
   */
  record SnapshotTaken(long appliedIndex, ByteString data) implements Input {}

  /** The transport lost its connection to the member; messages in flight may be lost. */
  record Unreachable(MemberId member) implements Input {}
}
