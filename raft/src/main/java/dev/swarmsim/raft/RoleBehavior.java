package dev.swarmsim.raft;

import java.util.List;
import java.util.Optional;

/**
 * Behavior of a member in one role. Each method handles one event and returns the next role; a role
 * ignores events that do not concern it.
 *
 * <p>Messages have passed {@link TermRules} and carry the member's current term, except pre-vote
 * requests and granting replies, which carry a later one.
 */
sealed interface RoleBehavior permits FollowerRole, Contender, LeaderRole {
  MemberState state();

  Effect.Role role();

  /** Returns the leader of the current term, if known. */
  Optional<MemberId> leader();

  /** Returns when {@link #onDeadline()} is due. */
  long deadlineNanos();

  RoleBehavior onDeadline();

  /** Returns whether recent contact with a leader blocks elections (dissertation §6.2). */
  boolean leased();

  /** Returns the progress of each follower; empty unless this member leads. */
  default List<FollowerStatus> followers() {
    return List.of();
  }

  /** Called when the member leaves this role; rejects the role's pending requests. */
  default void onExit() {}

  RoleBehavior onAppendRequest(MemberId from, Message.AppendRequest request);

  RoleBehavior onHeartbeat(MemberId from, Message.Heartbeat heartbeat);

  RoleBehavior onSnapshotChunk(MemberId from, Message.SnapshotChunk chunk);

  default RoleBehavior onPreVoteRequest(MemberId from, Message.PreVoteRequest request) {
    Voting.reply(state(), from, request);
    return this;
  }

  default RoleBehavior onVoteRequest(MemberId from, Message.VoteRequest request) {
    Voting.reply(state(), leader(), from, request);
    return this;
  }

  default RoleBehavior onPreVoteReply(MemberId from, Message.PreVoteReply reply) {
    return this;
  }

  default RoleBehavior onVoteReply(MemberId from, Message.VoteReply reply) {
    return this;
  }

  default RoleBehavior onAppendAccepted(MemberId from, Message.AppendAccepted reply) {
    return this;
  }

  default RoleBehavior onAppendRejected(MemberId from, Message.AppendRejected reply) {
    return this;
  }

  default RoleBehavior onHeartbeatReply(MemberId from, Message.HeartbeatReply reply) {
    return this;
  }

  default RoleBehavior onSnapshotReply(MemberId from, Message.SnapshotReply reply) {
    return this;
  }

  default RoleBehavior onReadRequest(MemberId from, Message.ReadRequest request) {
    return this;
  }

  default RoleBehavior onReadReply(MemberId from, Message.ReadReply reply) {
    return this;
  }

  /** Starts an election without a pre-vote, if this member is eligible. */
  default RoleBehavior onTimeoutNow(MemberId from) {
    return state().mayCampaign() ? CandidateRole.start(state(), true) : this;
  }

  /** Called when more writes have become durable. */
  default RoleBehavior onPersisted() {
    return this;
  }

  default RoleBehavior onUnreachable(MemberId member) {
    return this;
  }

  default RoleBehavior onForgetLeader() {
    return this;
  }

  default RoleBehavior onPropose(Input.Propose proposal) {
    if (!proposal.commands().isEmpty()) {
      state()
          .outbox
          .reject(proposal.request(), Effect.Refusal.NOT_LEADER, proposal.commands().size());
    }
    return this;
  }

  default RoleBehavior onRead(Input.Read read) {
    return reject(read.request());
  }

  default RoleBehavior onChange(Input.Change change) {
    return reject(change.request());
  }

  default RoleBehavior onTransferLeadership(Input.TransferLeadership transfer) {
    return reject(transfer.request());
  }

  private RoleBehavior reject(long request) {
    state().outbox.reject(request, Effect.Refusal.NOT_LEADER, 1);
    return this;
  }
}
