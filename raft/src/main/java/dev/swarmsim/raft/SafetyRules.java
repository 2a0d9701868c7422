package dev.swarmsim.raft;

import dev.swarmsim.raft.quorum.QuorumRule;
import dev.swarmsim.raft.quorum.Quorums;
import dev.swarmsim.raft.quorum.VoteResult;
import java.util.List;
import java.util.Optional;

/**
 * The rules that Raft's safety depends on, one method each, with their sections of the paper.
 *
 * <p>The class is not final so that a test can override one rule to plant a bug and verify that the
 * checks find it. Production code therefore needs no mutation switches. For a bug that no override
 * can express, a test recompiles one class with one line changed.
 */
class SafetyRules {
  /** A message with an older term has no effect (§5.1). */
  boolean stale(Message message, long ownTerm) {
    return message.term() < ownTerm;
  }

  /** One vote per term, first come, first served; none once the term's leader is known (§5.2). */
  boolean mayVote(Optional<MemberId> vote, Optional<MemberId> leader, MemberId candidate) {
    return vote.isPresent() ? vote.get().equals(candidate) : leader.isEmpty();
  }

  /** Election restriction: a candidate with an older or shorter log gets no vote (§5.4.1). */
  boolean upToDate(LogPosition candidateTip, LogPosition ownTip) {
    return candidateTip.compareTo(ownTip) >= 0;
  }

  /** Log matching: entries are appended only if the previous entry matches (§5.3). */
  boolean attaches(LogPosition previous, long ownTermThere) {
    return previous.term() == ownTermThere;
  }

  /** An entry is replaced only if it conflicts; a shorter append truncates nothing (§5.3). */
  boolean conflicts(long ownTerm, long leaderTerm) {
    return ownTerm != leaderTerm;
  }

  /** A follower acknowledges only what the request covered, not its unverified tail (§5.3). */
  long match(long lastCovered, long ownLastIndex) {
    return lastCovered;
  }

  /** A follower commits only as far as the request proved that the logs match (figure 2). */
  long followerCommit(long leaderCommit, long lastCovered) {
    return Math.min(leaderCommit, lastCovered);
  }

  /** A configuration is rolled back when its entry is truncated (dissertation §4.1). */
  long rollBackMembershipsFrom(long truncatedFrom) {
    return truncatedFrom;
  }

  /** A log that has the snapshot's last entry keeps what follows it; any other is replaced (§7). */
  boolean hasSnapshot(LogPosition snapshotLast, long ownTermThere) {
    return snapshotLast.term() == ownTermThere;
  }

  /** A leader never backs off below a follower's match index (§5.3). */
  long resumeAt(long requested, long match) {
    return Math.max(requested, match + 1);
  }

  /** Only voters count towards a commit; learners do not (dissertation §4.2.1). */
  List<Member> committers(Configuration configuration) {
    return configuration.voters();
  }

  /** A commit needs a quorum in each half of a joint configuration (§5.3, §6). */
  long committed(QuorumRule rule, long[] incoming, long[] outgoing) {
    return Quorums.committedIndex(rule, incoming, outgoing);
  }

  /** Only entries of the leader's own term are committed by counting (§5.4.2, figure 8). */
  boolean countsTowardsCommit(long entryTerm, long leaderTerm) {
    return entryTerm == leaderTerm;
  }

  /** A leader counts only its durable entries as its own copy (figure 2, dissertation §10.2.1). */
  long ownMatch(long durableIndex, long lastIndex) {
    return durableIndex;
  }

  /**
   * Votes, vote requests and acknowledgements are sent only after their write is durable (figure
   * 2).
   *
   * @param unfinishedWrite the number of the last write that must be synced, 0 if all are done
   * @return the write to wait for; 0 for none
   */
  long promiseWaitsFor(long unfinishedWrite) {
    return unfinishedWrite;
  }

  /**
   * A leader changes the membership only after it committed in its own term, and one change at a
   * time (dissertation §4.1; Ongaro on raft-dev, 2015-07).
   */
  boolean mayChangeMembership(boolean committedInOwnTerm, boolean lastChangeCommitted) {
    return committedInOwnTerm && lastChangeCommitted;
  }

  /** Only a learner that has caught up is made a voter (dissertation §4.2.1). */
  boolean mayPromote(boolean caughtUp) {
    return caughtUp;
  }

  /** A leader serves no read before it has committed in its own term (dissertation §6.4). */
  boolean mayServeReads(long commitIndex, long firstOwnIndex) {
    return commitIndex >= firstOwnIndex;
  }

  /** A read is served once a quorum has acknowledged a heartbeat sent after the read arrived. */
  boolean readConfirmed(long confirmedRound, long roundOfRead) {
    return confirmedRound >= roundOfRead;
  }

  /** A lease starts when the heartbeat is sent, not when replies arrive (dissertation §6.4.1). */
  long leaseEnd(long sentNanos, long leaseNanos) {
    return sentNanos + leaseNanos;
  }

  /**
   * After {@code TimeoutNow} a leader has no lease for the rest of its term: the target can win
   * even after the transfer has timed out (dissertation §3.10, §6.4.1).
   */
  long leaseSuspendedUntil(long transferEndNanos) {
    return Long.MAX_VALUE;
  }

  /**
   * A member with an active leader or a granted lease ignores vote requests, except those of a
   * leadership transfer (dissertation §4.2.3, §6.4.1).
   */
  boolean mayConsiderCandidate(boolean leaderActive, boolean transfer) {
    return !leaderActive || transfer;
  }

  /** A leader without contact with a quorum steps down (dissertation §6.2). */
  boolean keepsLeadership(VoteResult activeVotes) {
    return activeVotes == VoteResult.WON;
  }

  /** A transfer target starts its election only once it has the whole log (dissertation §3.10). */
  boolean mayHandOver(long match, long lastIndex) {
    return match == lastIndex;
  }

  /** Only a granted vote resets the voter's election timer (§5.2). */
  boolean voteResetsTimer(boolean granted) {
    return granted;
  }
}
