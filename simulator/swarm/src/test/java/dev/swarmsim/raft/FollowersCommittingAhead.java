package dev.swarmsim.raft;

import dev.swarmsim.simulator.machine.raft.RaftMembers;

/** Raft members that commit as far as their leader, whether or not a request covers it. */
public final class FollowersCommittingAhead {
  private FollowersCommittingAhead() {}

  /** Returns the factory of such members. */
  public static RaftMembers make() {
    var rules =
        new SafetyRules() {
          @Override
          long followerCommit(long leaderCommit, long lastCovered) {
            return leaderCommit;
          }
        };
    return (id, config, durable, random, nowNanos) ->
        new RaftNode(id, config, durable, random, nowNanos, rules);
  }
}
