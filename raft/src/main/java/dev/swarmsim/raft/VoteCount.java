package dev.swarmsim.raft;

import dev.swarmsim.raft.quorum.QuorumRule;
import dev.swarmsim.raft.quorum.Quorums;
import dev.swarmsim.raft.quorum.VoteResult;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Tally of one election. Only the first reply of each voter counts. */
final class VoteCount {
  private final SortedMap<MemberId, Boolean> answers = new TreeMap<>();

  void answered(MemberId voter, boolean granted) {
    answers.putIfAbsent(voter, granted);
  }

  /** Returns the result so far; a joint configuration needs a quorum in both halves (§6). */
  VoteResult result(QuorumRule rule, Configuration configuration) {
    return result(rule, configuration.voters()).and(result(rule, configuration.outgoing()));
  }

  private VoteResult result(QuorumRule rule, List<Member> voters) {
    int granted = 0;
    int refused = 0;
    for (Member voter : voters) {
      Boolean answer = answers.get(voter.id());
      if (answer == null) {
        continue;
      }
      if (answer) {
        granted++;
      } else {
        refused++;
      }
    }
    return Quorums.votes(rule, voters.size(), granted, refused);
  }
}
