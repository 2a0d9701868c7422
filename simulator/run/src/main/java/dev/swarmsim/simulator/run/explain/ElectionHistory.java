package dev.swarmsim.simulator.run.explain;

import java.util.List;
import java.util.Optional;

/**
 * One election: its candidate, votes and outcome (Raft §5.2).
 *
 * @param startedNanos start time, in virtual nanoseconds
 * @param candidate host name of the candidate
 * @param term the term of the election
 * @param preVote whether it is only a pre-vote (dissertation §9.6)
 * @param cause why it started, as a clause
 * @param managers number of voters, including the candidate
 * @param quorum number of votes needed to win
 * @param votes the replies of the other voters, in order
 * @param silent names of the voters that did not reply
 * @param outcome how it ended; empty if it is still open
 */
public record ElectionHistory(
    long startedNanos,
    String candidate,
    long term,
    boolean preVote,
    String cause,
    int managers,
    int quorum,
    List<Vote> votes,
    List<String> silent,
    Optional<Outcome> outcome) {
  public ElectionHistory {
    votes = List.copyOf(votes);
    silent = List.copyOf(silent);
  }

  /**
   * One voter's reply to the vote request.
   *
   * @param timeNanos when it decided, in virtual nanoseconds
   * @param voter its host name
   * @param granted whether it granted its vote
   * @param reason why, as a clause
   */
  public record Vote(long timeNanos, String voter, boolean granted, String reason) {
    private static final String UNDELIVERED = "; the candidate has not received this vote";

    Vote undelivered() {
      return new Vote(timeNanos, voter, granted, reason + UNDELIVERED);
    }

    /** Returns whether the vote counts towards the candidate's quorum. */
    boolean counts() {
      return granted && !reason.endsWith(UNDELIVERED);
    }
  }

  /**
   * Outcome of an election.
   *
   * @param timeNanos when, in virtual nanoseconds
   * @param won whether the candidate became leader or, after a pre-vote, may start the election
   * @param how the reason, as a clause
   */
  public record Outcome(long timeNanos, boolean won, String how) {}
}
