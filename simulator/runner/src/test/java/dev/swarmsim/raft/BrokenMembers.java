package dev.swarmsim.raft;

import dev.swarmsim.raft.quorum.QuorumRule;
import dev.swarmsim.raft.quorum.VoteResult;
import dev.swarmsim.simulator.machine.raft.RaftMembers;
import java.util.Optional;

/** Raft members with one safety rule broken each, to see that the checks notice. */
public final class BrokenMembers {
  private BrokenMembers() {}

  /** They grant every vote request, any number of times. */
  public static RaftMembers votingTwice() {
    return with(
        new SafetyRules() {
          @Override
          boolean mayVote(Optional<MemberId> vote, Optional<MemberId> leader, MemberId candidate) {
            return true;
          }
        });
  }

  /** They vote for candidates whose logs are behind their own. */
  public static RaftMembers votingForStaleLogs() {
    return with(
        new SafetyRules() {
          @Override
          boolean upToDate(LogPosition candidateTip, LogPosition ownTip) {
            return true;
          }
        });
  }

  /** As leaders they commit entries of older terms by counting who has them. */
  public static RaftMembers countingOldTerms() {
    return with(
        new SafetyRules() {
          @Override
          boolean countsTowardsCommit(long entryTerm, long leaderTerm) {
            return true;
          }
        });
  }

  /** They reply before their write is durable. */
  public static RaftMembers promisingTooEarly() {
    return with(
        new SafetyRules() {
          @Override
          long promiseWaitsFor(long unfinishedWrite) {
            return 0;
          }
        });
  }

  /** They truncate their logs at every append, whether or not it conflicts. */
  public static RaftMembers truncatingAlways() {
    return with(
        new SafetyRules() {
          @Override
          boolean conflicts(long ownTerm, long leaderTerm) {
            return true;
          }
        });
  }

  /** They accept entries without checking the previous entry. */
  public static RaftMembers attachingAnywhere() {
    return with(
        new SafetyRules() {
          @Override
          boolean attaches(LogPosition previous, long ownTermThere) {
            return true;
          }
        });
  }

  /** They act upon messages of older terms. */
  public static RaftMembers hearingOldTerms() {
    return with(
        new SafetyRules() {
          @Override
          boolean stale(Message message, long ownTerm) {
            return false;
          }
        });
  }

  /** As leaders they count themselves for what is not on their disks yet. */
  public static RaftMembers countingUnwritten() {
    return with(
        new SafetyRules() {
          @Override
          long ownMatch(long durableIndex, long lastIndex) {
            return lastIndex;
          }
        });
  }

  /** As followers they commit up to the leader's commit index, beyond the matched entries. */
  public static RaftMembers committingAhead() {
    return with(
        new SafetyRules() {
          @Override
          long followerCommit(long leaderCommit, long lastCovered) {
            return leaderCommit;
          }
        });
  }

  /** They change the membership before the last change, or anything of their term, is committed. */
  public static RaftMembers changingHastily() {
    return with(
        new SafetyRules() {
          @Override
          boolean mayChangeMembership(boolean committedInOwnTerm, boolean lastChangeCommitted) {
            return true;
          }
        });
  }

  /** As leaders, they never step down without quorum contact. */
  public static RaftMembers neverSteppingDown() {
    return with(
        new SafetyRules() {
          @Override
          boolean keepsLeadership(VoteResult contact) {
            return true;
          }
        });
  }

  /** As leaders they commit what a single member has. */
  public static RaftMembers committingWithoutQuorum() {
    return with(
        new SafetyRules() {
          @Override
          long committed(QuorumRule rule, long[] incoming, long[] outgoing) {
            long max = 0;
            for (long match : incoming) {
              max = Math.max(max, match);
            }
            return max;
          }
        });
  }

  private static RaftMembers with(SafetyRules rules) {
    return (id, config, durable, random, nowNanos) ->
        new RaftNode(id, config, durable, random, nowNanos, rules);
  }
}
