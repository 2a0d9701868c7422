package dev.swarmsim.raft;

import dev.swarmsim.raft.Effect.Refusal;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Validates and tracks membership changes on the leader (§6; dissertation §4.1 to §4.3; Ongaro on
 * raft-dev, 2015-07).
 */
final class LeaderChanges {
  private final MemberState state;
  private final Replicator replicator;
  private final LeaderHeartbeats heartbeats;
  private final long firstOwnIndex;

  /** The change in progress, until {@link Effect.Accepted} is emitted for it. */
  private OptionalLong request = OptionalLong.empty();

  LeaderChanges(
      MemberState state, Replicator replicator, LeaderHeartbeats heartbeats, long firstOwnIndex) {
    this.state = state;
    this.replicator = replicator;
    this.heartbeats = heartbeats;
    this.firstOwnIndex = firstOwnIndex;
  }

  /**
   * Returns the reason to reject a change, or empty if it is allowed.
   *
   * @param changed the resulting configuration; empty if the change is invalid
   */
  Optional<Refusal> rejection(MembershipChange change, Optional<Configuration> changed) {
    boolean committedInOwnTerm = state.log.commitIndex() >= firstOwnIndex;
    boolean settled = state.log.configurationCommitted() && fitsJointState(change);
    if (!state.rules.mayChangeMembership(committedInOwnTerm, settled)) {
      return Optional.of(Refusal.CHANGE_PENDING);
    }
    if (changed.isEmpty()) {
      return Optional.of(Refusal.INVALID_CHANGE);
    }
    if (!learnersCaughtUp(changed.get())) {
      return Optional.of(Refusal.NOT_CAUGHT_UP);
    }
    return state.config.guardRemovals() && removesVoter(changed.get())
        ? checkRemainingQuorum(changed.get())
        : Optional.empty();
  }

  /**
   * Checks that the remaining voters can form a quorum, as SwarmKit does before it removes a
   * manager. A new leader cannot rule this out during its first E ticks, because silent members may
   * still reply.
   */
  private Optional<Refusal> checkRemainingQuorum(Configuration changed) {
    if (heartbeats.quorumActive(changed.voters())) {
      return Optional.empty();
    }
    return Optional.of(heartbeats.isNew() ? Refusal.CHANGE_PENDING : Refusal.WOULD_LOSE_QUORUM);
  }

  void started(long changeRequest) {
    request = OptionalLong.of(changeRequest);
  }

  /**
   * Accepts the change once its final configuration is appended. A joint configuration that ends
   * automatically is not final: the outgoing voters are needed until it ends.
   */
  void appended(LogPosition position) {
    if (request.isPresent() && !leavesByItself()) {
      state.outbox.add(new Effect.Accepted(request.getAsLong(), position, 1));
      request = OptionalLong.empty();
    }
  }

  /** Returns the configuration that automatically ends a committed joint configuration, if any. */
  Optional<Configuration> due() {
    return leavesByItself() && state.log.configurationCommitted()
        ? Optional.of(MembershipChanges.left(state.configuration()))
        : Optional.empty();
  }

  /** Allows only one change to a joint configuration: leaving it, unless that is automatic. */
  private boolean fitsJointState(MembershipChange change) {
    return !state.configuration().joint()
        || (change instanceof MembershipChange.LeaveJoint && !leavesByItself());
  }

  private boolean leavesByItself() {
    return state.configuration().joint() && state.configuration().leavesItself();
  }

  private boolean learnersCaughtUp(Configuration changed) {
    for (Member learner : state.configuration().learners()) {
      boolean promoted = changed.votes(learner.id());
      Optional<Progress> progress = replicator.follower(learner.id());
      if (promoted && !state.rules.mayPromote(progress.filter(heartbeats::caughtUp).isPresent())) {
        return false;
      }
    }
    return true;
  }

  private boolean removesVoter(Configuration changed) {
    return state.configuration().voters().stream()
        .anyMatch(voter -> changed.voters().stream().noneMatch(one -> one.id().equals(voter.id())));
  }
}
