package dev.swarmsim.simulator.run.explain;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.quorum.QuorumRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Mutable state of an {@link ElectionHistory} in progress. */
final class Candidacy {
  private final long startedNanos;
  private final String candidate;
  private final MemberId id;
  private final long term;
  private final boolean preVote;
  private final String cause;
  private final Configuration configuration;
  private final QuorumRule rule;
  private final List<ElectionHistory.Vote> votes = new ArrayList<>();
  private final List<MemberId> replied = new ArrayList<>();
  private final List<MemberId> delivered = new ArrayList<>();
  private Optional<ElectionHistory.Outcome> outcome = Optional.empty();

  Candidacy(
      long startedNanos,
      String candidate,
      MemberId id,
      long term,
      boolean preVote,
      String cause,
      Configuration configuration,
      QuorumRule rule) {
    this.startedNanos = startedNanos;
    this.candidate = candidate;
    this.id = id;
    this.term = term;
    this.preVote = preVote;
    this.cause = cause;
    this.configuration = configuration;
    this.rule = rule;
  }

  boolean open() {
    return outcome.isEmpty();
  }

  boolean by(MemberId member) {
    return id.equals(member);
  }

  boolean by(String node) {
    return candidate.equals(node);
  }

  boolean preVote() {
    return preVote;
  }

  /** Returns whether a vote request belongs to this election. */
  boolean matches(MemberId from, long requestedTerm, boolean pre) {
    return id.equals(from) && term == requestedTerm && preVote == pre;
  }

  /** Records a vote. Only the first reply of each voter counts. */
  void vote(MemberId voter, ElectionHistory.Vote vote) {
    if (!replied.contains(voter)) {
      replied.add(voter);
      votes.add(vote);
    }
  }

  /** Records that a voter's granted vote reached the candidate. */
  void delivered(MemberId voter) {
    delivered.add(voter);
  }

  /** Returns the votes. Unless the candidate won, those that did not reach it are marked. */
  private List<ElectionHistory.Vote> votesAsReceived() {
    if (outcome.filter(ElectionHistory.Outcome::won).isPresent()) {
      return votes;
    }
    var marked = new ArrayList<ElectionHistory.Vote>();
    for (int i = 0; i < votes.size(); i++) {
      ElectionHistory.Vote vote = votes.get(i);
      marked.add(vote.granted() && !delivered.contains(replied.get(i)) ? vote.undelivered() : vote);
    }
    return marked;
  }

  void end(long timeNanos, boolean won, String how) {
    outcome = Optional.of(new ElectionHistory.Outcome(timeNanos, won, how));
  }

  /** Returns a snapshot of the election. */
  ElectionHistory snapshot(Function<MemberId, String> names) {
    List<String> silent =
        configuration.voters().stream()
            .map(Member::id)
            .filter(voter -> !voter.equals(id) && !replied.contains(voter))
            .map(names)
            .sorted()
            .toList();
    int managers = configuration.voters().size();
    return new ElectionHistory(
        startedNanos,
        candidate,
        term,
        preVote,
        cause,
        managers,
        rule.quorum(managers),
        votesAsReceived(),
        silent,
        outcome);
  }
}
