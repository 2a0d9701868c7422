package dev.swarmsim.raft.quorum;

import java.util.Arrays;

/**
 * Computes commit indexes and election results.
 *
 * <p>An empty set of voters never blocks a decision, so a plain configuration can be treated as a
 * joint one with an empty outgoing half.
 */
public final class Quorums {
  private Quorums() {}

  /**
   * Returns the highest index stored on a quorum of the voters.
   *
   * @param matches match index of each voter; not modified
   * @return the index, or {@link Long#MAX_VALUE} if there are no voters
   */
  public static long committedIndex(QuorumRule rule, long[] matches) {
    if (matches.length == 0) {
      return Long.MAX_VALUE;
    }
    long[] ascending = matches.clone();
    Arrays.sort(ascending);
    return ascending[ascending.length - rule.quorum(ascending.length)];
  }

  /** Returns the highest index stored on a quorum in each half of a joint configuration (§6). */
  public static long committedIndex(QuorumRule rule, long[] incoming, long[] outgoing) {
    return Math.min(committedIndex(rule, incoming), committedIndex(rule, outgoing));
  }

  /**
   * Returns the result of an election so far.
   *
   * @param voters number of voters, at least 0
   * @param granted number of granted votes
   * @param denied number of denied votes
   */
  public static VoteResult votes(QuorumRule rule, int voters, int granted, int denied) {
    if (voters == 0 || granted >= rule.quorum(voters)) {
      return VoteResult.WON;
    }
    return denied > rule.tolerance(voters) ? VoteResult.LOST : VoteResult.PENDING;
  }
}
