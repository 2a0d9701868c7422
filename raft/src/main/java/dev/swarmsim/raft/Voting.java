package dev.swarmsim.raft;

import java.util.Optional;

/** Handles vote and pre-vote requests for all roles. */
final class Voting {
  private Voting() {}

  /**
   * Grants or denies a vote (§5.2, §5.4.1).
   *
   * @return whether the vote was granted
   */
  static boolean reply(
      MemberState state,
      Optional<MemberId> leader,
      MemberId candidate,
      Message.VoteRequest request) {
    boolean granted =
        state.rules.mayVote(state.ballot.vote(), leader, candidate)
            && state.rules.upToDate(request.tip(), state.log.last());
    if (granted) {
      state.ballot.voteFor(candidate);
    }
    // The vote must be durable before it is sent: a vote lost in a crash could be given twice.
    state.outbox.sendWhenDurable(candidate, new Message.VoteReply(state.term(), granted));
    return granted;
  }

  /**
   * Replies to a pre-vote request without changing any state (dissertation §9.6). Only a later term
   * can be granted.
   */
  static void reply(MemberState state, MemberId candidate, Message.PreVoteRequest request) {
    boolean granted =
        request.term() > state.term() && state.rules.upToDate(request.tip(), state.log.last());
    long term = granted ? request.term() : state.term();
    state.outbox.send(candidate, new Message.PreVoteReply(term, granted));
  }
}
