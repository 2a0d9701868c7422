package dev.swarmsim.simulator.why;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Mutable state of an {@link Election} in progress. */
final class Candidacy {
  private final long startedNanos;
  private final String candidate;
  private final MemberId id;
  private final long term;
  private final boolean preVote;
  private final String cause;
  private final Configuration configuration;
  private final List<Election.Vote> votes = new ArrayList<>();
  private final List<MemberId> replied = new ArrayList<>();
  private Optional<Election.Outcome> outcome = Optional.empty();

  Candidacy(
      long startedNanos,
      String candidate,
      MemberId id,
      long term,
      boolean preVote,
      String cause,
      Configuration configuration) {
    this.startedNanos = startedNanos;
    this.candidate = candidate;
    this.id = id;
    this.term = term;
    this.preVote = preVote;
    this.cause = cause;
    this.configuration = configuration;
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
  void vote(MemberId voter, Election.Vote vote) {
    if (!replied.contains(voter)) {
      replied.add(voter);
      votes.add(vote);
    }
  }

  void end(long timeNanos, boolean won, String how) {
    outcome = Optional.of(new Election.Outcome(timeNanos, won, how));
  }

  /** Returns a snapshot of the election. */
  Election snapshot(Function<MemberId, String> names) {
    List<String> silent =
        configuration.voters().stream()
            .map(Member::id)
            .filter(voter -> !voter.equals(id) && !replied.contains(voter))
            .map(names)
            .sorted()
            .toList();
    int managers = configuration.voters().size();
    return new Election(
        startedNanos,
        candidate,
        term,
        preVote,
        cause,
        managers,
        managers / 2 + 1,
        votes,
        silent,
        outcome);
  }
}
