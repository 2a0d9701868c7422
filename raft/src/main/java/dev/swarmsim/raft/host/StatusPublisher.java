package dev.swarmsim.raft.host;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftNode;
import java.util.Optional;

/** Publishes a member's status from its event loop to other threads. */
final class StatusPublisher {
  /** The part of a status that seldom changes. */
  private record RoleStatus(
      Effect.Role role,
      long term,
      Optional<MemberId> leader,
      Configuration configuration,
      Optional<Throwable> failure) {}

  private final MemberId id;
  private volatile RoleStatus roleStatus;
  private volatile long commitIndex;
  private volatile long appliedIndex;
  private volatile long lastIndex;

  StatusPublisher(MemberId id) {
    this.id = id;
  }

  void publish(RaftNode raft, long applied) {
    roleStatus =
        new RoleStatus(
            raft.role(), raft.term(), raft.leader(), raft.configuration(), Optional.empty());
    publishProgress(raft, applied);
  }

  /** Publishes the status of a stopped member: a follower without a leader. */
  void publishStopped(Optional<Throwable> failure) {
    RoleStatus last = roleStatus;
    roleStatus =
        new RoleStatus(
            Effect.Role.FOLLOWER, last.term(), Optional.empty(), last.configuration(), failure);
  }

  void publishProgress(RaftNode raft, long applied) {
    commitIndex = raft.commitIndex();
    appliedIndex = applied;
    lastIndex = raft.log().lastIndex();
  }

  /** Returns the latest status; the indexes may be newer than the other fields. */
  RaftStatus read() {
    RoleStatus now = roleStatus;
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
