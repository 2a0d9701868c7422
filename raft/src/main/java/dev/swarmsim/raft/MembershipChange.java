package dev.swarmsim.raft;

import java.util.List;

/** A change of the group's membership. */
public sealed interface MembershipChange {
  /** A single-member change, which needs no joint configuration (dissertation §4.1). */
  sealed interface Single extends MembershipChange {}

  /** Adds a voter, promotes a learner that has caught up, or updates a voter's address. */
  record AddVoter(Member member) implements Single {}

  /** Adds a learner or demotes a voter. */
  record AddLearner(Member member) implements Single {}

  /** Removes a voter or learner. Its id must not be reused. */
  record Remove(MemberId member) implements Single {}

  /**
   * Applies several changes atomically by joint consensus, in which both the old and the new voters
   * must agree (§6).
   *
   * @param changes in order, at least one
   */
  record Together(List<Single> changes, Transition transition) implements MembershipChange {
    public Together {
      changes = List.copyOf(changes);
    }
  }

  /** Leaves a joint membership that was entered with {@link Transition#EXPLICIT}. */
  record LeaveJoint() implements MembershipChange {}

  /** How a joint membership is entered and left. */
  enum Transition {
    /** Entered only if more than one voter changes; left as soon as it is committed. */
    AUTOMATIC,
    /** Always entered; left as soon as it is committed. */
    IMPLICIT,
    /** Always entered; left by {@link LeaveJoint}. */
    EXPLICIT
  }
}
