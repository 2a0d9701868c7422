package dev.swarmsim.raft;

import dev.swarmsim.raft.quorum.QuorumRule;
import dev.swarmsim.raft.quorum.Quorums;
import dev.swarmsim.raft.quorum.VoteResult;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Tally of one election. Only the first reply of each voter counts. */
final class VoteCount {
  private final SortedMap<MemberId, Boolean> votes = new TreeMap<>();

  void add(MemberId voter, boolean granted) {
    votes.putIfAbsent(voter, granted);
  }

  /** Returns the result so far; a joint configuration needs a quorum in both halves (§6). */
  VoteResult result(QuorumRule rule, Configuration configuration) {
    return result(rule, configuration.voters()).and(result(rule, configuration.outgoing()));
  }

  private VoteResult result(QuorumRule rule, List<Member> voters) {
    int granted = 0;
    int denied = 0;
    for (Member voter : voters) {
      Boolean vote = votes.get(voter.id());
      if (vote == null) {
        continue;
      }
      if (vote) {
        granted++;
      } else {
        denied++;
      }
    }
    return Quorums.votes(rule, voters.size(), granted, denied);
  }
}
