package dev.swarmsim.raft;

/** Candidate role: runs an election in a new term (§5.2). */
final class CandidateRole extends Contender {
  private final MemberState state;
  private final VoteCount count = new VoteCount();
  private final long deadlineNanos;
  private final long ballotWrite;

  private CandidateRole(MemberState state) {
    this.state = state;
    this.deadlineNanos = state.grid.electionDeadline(state.nowNanos);
    state.enter(state.term() + 1);
    state.ballot.voteFor(state.id);
    this.ballotWrite = state.outbox.lastSynced();
  }

  /**
   * Increments the term, votes for itself and requests votes from the other voters.
   *
   * @param transfer whether a leadership transfer triggered this election
   */
  static RoleBehavior start(MemberState state, boolean transfer) {
    CandidateRole candidate = new CandidateRole(state);
    var request = new Message.VoteRequest(state.term(), state.log.last(), transfer);
    for (MemberId voter : Contender.otherVoters(state)) {
      state.outbox.sendWhenDurable(voter, request);
    }
    return candidate;
  }

  @Override
  MemberState state() {
    return state;
  }

  @Override
  Effect.Role role() {
    return Effect.Role.CANDIDATE;
  }

  @Override
  long deadlineNanos() {
    return deadlineNanos;
  }

  @Override
  RoleBehavior onDeadline() {
    return state.mayCampaign() ? state.campaign() : FollowerRole.waiting(state);
  }

  /** Counts the candidate's own vote once it is durable, like any other vote. */
  @Override
  RoleBehavior onPersisted() {
    if (state.outbox.durable(ballotWrite)) {
      count.add(state.id, true);
    }
    return decide(count);
  }

  @Override
  RoleBehavior onVoteReply(MemberId from, Message.VoteReply reply) {
    count.add(from, reply.granted());
    return decide(count);
  }

  @Override
  RoleBehavior won() {
    return LeaderRole.elected(state);
  }
}
