package dev.swarmsim.raft;

import java.util.Optional;

/** Current term and vote of a member. Every change is persisted (figure 2). */
final class Ballot {
  private final EffectBuffer outbox;
  private long term;
  private Optional<MemberId> vote;

  Ballot(HardState found, EffectBuffer outbox) {
    this.term = found.term();
    this.vote = found.vote();
    this.outbox = outbox;
  }

  long term() {
    return term;
  }

  Optional<MemberId> vote() {
    return vote;
  }

  /** Advances to a later term and clears the vote. */
  void enter(long later) {
    term = later;
    vote = Optional.empty();
    outbox.ballotChanged();
  }

  void voteFor(MemberId candidate) {
    if (vote.isEmpty() || !vote.get().equals(candidate)) {
      vote = Optional.of(candidate);
      outbox.ballotChanged();
    }
  }

  HardState hardState(long commitIndex) {
    return new HardState(term, vote, commitIndex);
  }
}
