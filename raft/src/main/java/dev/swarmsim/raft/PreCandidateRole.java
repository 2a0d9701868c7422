package dev.swarmsim.raft;

/**
 * Pre-candidate role: tests whether an election would succeed, without disrupting the group
 * (dissertation §9.6).
 */
final class PreCandidateRole extends Contender {
  private final MemberState state;
  private final VoteCount count = new VoteCount();
  private final long deadlineNanos;

  private PreCandidateRole(MemberState state) {
    this.state = state;
    this.deadlineNanos = state.grid.restartedDeadline(state.nowNanos);
  }

  static RoleBehavior start(MemberState state) {
    PreCandidateRole candidate = new PreCandidateRole(state);
    var request = new Message.PreVoteRequest(state.term() + 1, state.log.last());
    for (MemberId voter : Contender.otherVoters(state)) {
      state.outbox.send(voter, request);
    }
    candidate.count.add(state.id, true);
    return candidate.decide(candidate.count);
  }

  @Override
  MemberState state() {
    return state;
  }

  @Override
  Effect.Role role() {
    return Effect.Role.PRE_CANDIDATE;
  }

  @Override
  long deadlineNanos() {
    return deadlineNanos;
  }

  @Override
  RoleBehavior onDeadline() {
    return state.mayCampaign() ? start(state) : FollowerRole.waiting(state);
  }

  @Override
  RoleBehavior onVoteRequest(MemberId from, Message.VoteRequest request) {
    boolean granted = Voting.reply(state, leader(), from, request);
    // After voting for another candidate, give up the pre-vote and become a follower.
    return granted ? FollowerRole.waiting(state) : this;
  }

  @Override
  RoleBehavior onPreVoteReply(MemberId from, Message.PreVoteReply reply) {
    if (reply.granted() && reply.term() != state.term() + 1) {
      return this;
    }
    count.add(from, reply.granted());
    return decide(count);
  }

  @Override
  RoleBehavior won() {
    return CandidateRole.start(state, false);
  }
}
