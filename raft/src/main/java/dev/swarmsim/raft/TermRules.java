package dev.swarmsim.raft;

import java.util.Optional;

/** Checks the term of a message before a role handles it (§5.1; dissertation §6.2, §9.6). */
final class TermRules {
  /**
   * Round in the reply to a stale heartbeat. Rounds restart in each term, so an echoed one could
   * confirm a read or a lease if its sender has become leader again.
   */
  private static final long NO_ROUND = 0;

  private final MemberState state;

  TermRules(MemberState state) {
    this.state = state;
  }

  /**
   * Compares the terms and becomes a follower if the message requires it.
   *
   * @return the role that must handle the message; empty if no further handling is needed
   */
  Optional<RoleBehavior> admit(RoleBehavior role, MemberId from, Message message) {
    if (message instanceof Message.VoteRequest request
        && !state.rules.mayConsiderCandidate(state.leaseGranted(), request.transfer())) {
      return Optional.empty();
    }
    long term = message.term();
    if (term > state.term()) {
      return later(role, from, message);
    }
    if (term < state.term() && state.rules.stale(message, state.term())) {
      if (repliesToStale(message)) {
        replyToStale(from, message);
      }
      return Optional.empty();
    }
    return Optional.of(role);
  }

  private Optional<RoleBehavior> later(RoleBehavior role, MemberId from, Message message) {
    boolean protectedByLease = state.config.checkQuorum() && role.leased();
    return switch (message) {
      case Message.PreVoteRequest request ->
          protectedByLease ? Optional.empty() : Optional.of(role);
      case Message.PreVoteReply reply when reply.granted() -> Optional.of(role);
      case Message.VoteRequest request -> {
        if (!state.rules.mayConsiderCandidate(protectedByLease, request.transfer())) {
          yield Optional.empty();
        }
        yield Optional.of(enter(message.term(), waiting(role)));
      }
      case Message.AppendRequest request -> Optional.of(enterFollowing(message.term(), from));
      case Message.Heartbeat heartbeat -> Optional.of(enterFollowing(message.term(), from));
      case Message.SnapshotChunk chunk -> Optional.of(enterFollowing(message.term(), from));
      case Message.PreVoteReply reply -> Optional.of(enter(message.term(), waiting(role)));
      case Message.VoteReply reply -> Optional.of(enter(message.term(), waiting(role)));
      case Message.AppendAccepted reply -> Optional.of(enter(message.term(), waiting(role)));
      case Message.AppendRejected reply -> Optional.of(enter(message.term(), waiting(role)));
      case Message.HeartbeatReply reply -> Optional.of(enter(message.term(), waiting(role)));
      case Message.SnapshotReply reply -> Optional.of(enter(message.term(), waiting(role)));
      case Message.ReadRequest request -> Optional.of(enter(message.term(), waiting(role)));
      case Message.ReadReply reply -> Optional.of(enterFollowing(message.term(), from));
      case Message.TimeoutNow now -> Optional.of(enter(message.term(), waiting(role)));
    };
  }

  private RoleBehavior enter(long term, RoleBehavior follower) {
    state.enter(term);
    return follower;
  }

  private RoleBehavior enterFollowing(long term, MemberId leader) {
    return enter(term, FollowerRole.of(state, leader));
  }

  /**
   * The paper keeps the election timer running, because the sender of a later term may be unable to
   * win (§5.2); etcd restarts it.
   */
  private RoleBehavior waiting(RoleBehavior role) {
    return role.role() == Effect.Role.LEADER || state.config.electionRules() == ElectionRules.ETCD
        ? FollowerRole.waiting(state)
        : FollowerRole.withDeadline(state, role.deadlineNanos());
  }

  private boolean repliesToStale(Message message) {
    RaftConfig config = state.config;
    if (config.electionRules() == ElectionRules.PAPER
        || message instanceof Message.PreVoteRequest) {
      return true;
    }
    boolean fromLeader =
        message instanceof Message.Heartbeat || message instanceof Message.AppendRequest;
    return fromLeader && (config.checkQuorum() || config.preVote());
  }

  /**
   * Replies to a stale request with the current term; drops other stale messages. A leader of an
   * older term needs this reply: otherwise its followers' leases would lock out a member with a
   * higher term forever.
   */
  private void replyToStale(MemberId from, Message message) {
    long term = state.term();
    switch (message) {
      case Message.PreVoteRequest request ->
          state.outbox.send(from, new Message.PreVoteReply(term, false));
      case Message.VoteRequest request ->
          state.outbox.send(from, new Message.VoteReply(term, false));
      case Message.AppendRequest request ->
          state.outbox.send(
              from, new Message.AppendRejected(term, request.previous().index(), state.log.last()));
      case Message.Heartbeat heartbeat ->
          state.outbox.send(from, new Message.HeartbeatReply(term, NO_ROUND, state.nowNanos));
      case Message.SnapshotChunk chunk ->
          state.outbox.send(from, new Message.SnapshotReply(term, chunk.last(), 0));
      case Message.PreVoteReply reply -> {}
      case Message.VoteReply reply -> {}
      case Message.AppendAccepted reply -> {}
      case Message.AppendRejected reply -> {}
      case Message.HeartbeatReply reply -> {}
      case Message.SnapshotReply reply -> {}
      case Message.ReadRequest request -> {}
      case Message.ReadReply reply -> {}
      case Message.TimeoutNow now -> {}
    }
  }
}
