package dev.swarmsim.raft;

/**
 * Pre-candidate role: tests whether an election would succeed, without disrupting the group
 * (dissertation §9.6).
 */
final class PreCandidate implements Contender {
  private final MemberState state;
  private final VoteCount count = new VoteCount();
  private final long deadlineNanos;

  private PreCandidate(MemberState state) {
    this.state = state;
    this.deadlineNanos = state.grid.electionWait(state.nowNanos);
  }

  static RoleBehavior start(MemberState state) {
    PreCandidate candidate = new PreCandidate(state);
    var request = new Message.PreVoteRequest(state.term() + 1, state.log.last());
    for (MemberId voter : Contender.electorate(state)) {
      state.outbox.send(voter, request);
    }
    candidate.count.answered(state.id, true);
    return candidate.decide(candidate.count);
  }

  @Override
  public MemberState state() {
    return state;
  }

  @Override
  public Effect.Role role() {
    return Effect.Role.PRE_CANDIDATE;
  }

  @Override
  public long deadlineNanos() {
    return deadlineNanos;
  }

  @Override
  public RoleBehavior onDeadline() {
    return state.mayStand() ? start(state) : Follower.waiting(state);
  }

  @Override
  public RoleBehavior onVoteRequest(MemberId from, Message.VoteRequest request) {
    boolean granted = Voting.answer(state, leader(), from, request);
    // After voting for another candidate, give up the pre-vote and become a follower.
    return granted ? Follower.waiting(state) : this;
  }

  @Override
  public RoleBehavior onPreVoteReply(MemberId from, Message.PreVoteReply reply) {
    if (reply.granted() && reply.term() != state.term() + 1) {
      return this;
    }
    count.answered(from, reply.granted());
    return decide(count);
  }

  @Override
  public RoleBehavior won() {
    return Candidate.start(state, false);
  }
}
