package dev.swarmsim.raft;

import java.util.List;
import java.util.Optional;

/**
 * Behavior of a member in one role. Each method handles one event and returns the next role; a role
 * ignores events that do not concern it.
 *
 * <p>Messages have passed {@link TermRules} and carry the member's current term, except pre-vote
 * requests and granting replies, which carry a later one.
 *
 * <p>A class, because each step calls it several times and interface calls are slower.
 */
abstract sealed class RoleBehavior permits FollowerRole, Contender, LeaderRole {
  abstract MemberState state();

  abstract Effect.Role role();

  /** Returns the leader of the current term, if known. */
  abstract Optional<MemberId> leader();

  /** Returns when {@link #onDeadline()} is due. */
  abstract long deadlineNanos();

  abstract RoleBehavior onDeadline();

  /** Returns whether recent contact with a leader blocks elections (dissertation §6.2). */
  abstract boolean leased();

  /** Returns the progress of each follower; empty unless this member leads. */
  List<FollowerStatus> followers() {
    return List.of();
  }

  /** Called when the member leaves this role; rejects the role's pending requests. */
  void onExit() {}

  abstract RoleBehavior onAppendRequest(MemberId from, Message.AppendRequest request);

  abstract RoleBehavior onHeartbeat(MemberId from, Message.Heartbeat heartbeat);

  abstract RoleBehavior onSnapshotChunk(MemberId from, Message.SnapshotChunk chunk);

  RoleBehavior onPreVoteRequest(MemberId from, Message.PreVoteRequest request) {
    Voting.reply(state(), from, request);
    return this;
  }

  RoleBehavior onVoteRequest(MemberId from, Message.VoteRequest request) {
    Voting.reply(state(), leader(), from, request);
    return this;
  }

  RoleBehavior onPreVoteReply(MemberId from, Message.PreVoteReply reply) {
    return this;
  }

  RoleBehavior onVoteReply(MemberId from, Message.VoteReply reply) {
    return this;
  }

  RoleBehavior onAppendAccepted(MemberId from, Message.AppendAccepted reply) {
    return this;
  }

  RoleBehavior onAppendRejected(MemberId from, Message.AppendRejected reply) {
    return this;
  }

  RoleBehavior onHeartbeatReply(MemberId from, Message.HeartbeatReply reply) {
    return this;
  }

  RoleBehavior onSnapshotReply(MemberId from, Message.SnapshotReply reply) {
    return this;
  }

  RoleBehavior onReadRequest(MemberId from, Message.ReadRequest request) {
    return this;
  }

  RoleBehavior onReadReply(MemberId from, Message.ReadReply reply) {
    return this;
  }

  /** Starts an election without a pre-vote, if this member is eligible. */
  RoleBehavior onTimeoutNow(MemberId from) {
    return state().mayCampaign() ? CandidateRole.start(state(), true) : this;
  }

  /** Called when more writes have become durable. */
  RoleBehavior onPersisted() {
    return this;
  }

  RoleBehavior onUnreachable(MemberId member) {
    return this;
  }

  RoleBehavior onForgetLeader() {
    return this;
  }

  RoleBehavior onPropose(Input.Propose proposal) {
    if (!proposal.commands().isEmpty()) {
      state()
          .outbox
          .reject(proposal.request(), Effect.Refusal.NOT_LEADER, proposal.commands().size());
    }
    return this;
  }

  RoleBehavior onRead(Input.Read read) {
    return reject(read.request());
  }

  RoleBehavior onChange(Input.Change change) {
    return reject(change.request());
  }

  RoleBehavior onTransferLeadership(Input.TransferLeadership transfer) {
    return reject(transfer.request());
  }

  private RoleBehavior reject(long request) {
    state().outbox.reject(request, Effect.Refusal.NOT_LEADER, 1);
    return this;
  }
}
