package dev.swarmsim.raft.host;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftNode;
import java.util.Optional;

/** Publishes a member's status from its event loop to other threads. */
final class StatusBoard {
  /** The part of a status that seldom changes. */
  private record Standing(
      Effect.Role role,
      long term,
      Optional<MemberId> leader,
      Configuration configuration,
      Optional<Throwable> failure) {}

  private final MemberId id;
  private volatile Standing standing;
  private volatile long commitIndex;
  private volatile long appliedIndex;
  private volatile long lastIndex;

  StatusBoard(MemberId id) {
    this.id = id;
  }

  void tellAll(RaftNode raft, long applied) {
    standing =
        new Standing(
            raft.role(), raft.term(), raft.leader(), raft.configuration(), Optional.empty());
    tellProgress(raft, applied);
  }

  /** Publishes the status of a stopped member: a follower without a leader. */
  void tellEnd(Optional<Throwable> failure) {
    Standing last = standing;
    standing =
        new Standing(
            Effect.Role.FOLLOWER, last.term(), Optional.empty(), last.configuration(), failure);
  }

  void tellProgress(RaftNode raft, long applied) {
    commitIndex = raft.commitIndex();
    appliedIndex = applied;
    lastIndex = raft.log().lastIndex();
  }

  /** Returns the latest status; the indexes may be newer than the other fields. */
  RaftStatus read() {
    Standing now = standing;
    return new RaftStatus(
        id,
        now.role(),
        now.term(),
        now.leader(),
        commitIndex,
        appliedIndex,
        lastIndex,
        now.configuration(),
        now.failure());
  }
}
