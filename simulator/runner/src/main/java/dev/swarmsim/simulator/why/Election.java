package dev.swarmsim.simulator.why;

import dev.swarmsim.simulator.explain.ElectionHistory;
import java.util.List;
import java.util.Optional;

/**
 * One election.
 *
 * @deprecated use {@link ElectionHistory}
 */
@Deprecated
public record Election(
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
  public Election {
    votes = List.copyOf(votes);
    silent = List.copyOf(silent);
  }

  static Election of(ElectionHistory e) {
    return new Election(
        e.startedNanos(),
        e.candidate(),
        e.term(),
        e.preVote(),
        e.cause(),
        e.managers(),
        e.quorum(),
        e.votes().stream()
            .map(v -> new Vote(v.timeNanos(), v.voter(), v.granted(), v.reason()))
            .toList(),
        e.silent(),
        e.outcome().map(o -> new Outcome(o.timeNanos(), o.won(), o.how())));
  }

  /** One voter's reply. */
  public record Vote(long timeNanos, String voter, boolean granted, String reason) {}

  /** How an election ended. */
  public record Outcome(long timeNanos, boolean won, String how) {}
}
