package dev.swarmsim.raft;

import dev.swarmsim.raft.Effect.Refusal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Leader role: appends proposals, replicates them and commits on a quorum (§5.3, §5.4). */
final class LeaderRole extends RoleBehavior {
  private final MemberState state;
  private final ProposalAppender appender;
  private final Replicator replicator;
  private final LeaderHeartbeats heartbeats;
  private final LeaderReads reads;
  private final LeaderChanges changes;
  private final LeaderTransfer transfer;
  private final Optional<MemberId> self;

  private LeaderRole(MemberState state) {
    long firstOwnIndex = state.log.lastIndex() + 1;
    this.state = state;
    this.self = Optional.of(state.id);
    this.appender = new ProposalAppender(state);
    this.replicator = new Replicator(state);
    this.heartbeats = new LeaderHeartbeats(state, replicator);
    this.reads = new LeaderReads(state, heartbeats, firstOwnIndex);
    this.changes = new LeaderChanges(state, replicator, heartbeats, firstOwnIndex);
    this.transfer = new LeaderTransfer(state, replicator, heartbeats);
  }

  /**
   * Becomes leader and appends a no-op entry, whose commit also commits the entries of earlier
   * terms (§5.4.2, §8).
   */
  static RoleBehavior elected(MemberState state) {
    LeaderRole leader = new LeaderRole(state);
    leader.appender.append(new Entry.Noop());
    leader.replicator.sendToAll();
    return leader;
  }

  @Override
  MemberState state() {
    return state;
  }

  @Override
  Effect.Role role() {
    return Effect.Role.LEADER;
  }

  @Override
  Optional<MemberId> leader() {
    return self;
  }

  @Override
  long deadlineNanos() {
    return Math.min(heartbeats.deadlineNanos(), transfer.deadlineNanos());
  }

  /** Always true: a leader that had lost its quorum would have stepped down. */
  @Override
  boolean leased() {
    return true;
  }

  @Override
  RoleBehavior onDeadline() {
    transfer.onDeadline();
    if (!heartbeats.onDeadline()) {
      return FollowerRole.waiting(state);
    }
    reads.advance();
    return this;
  }

  @Override
  void onExit() {
    reads.rejectAll();
    transfer.left();
  }

  @Override
  RoleBehavior onPersisted() {
    return advanceCommit();
  }

  /** Ignores the request: a term cannot have two leaders. */
  @Override
  RoleBehavior onAppendRequest(MemberId from, Message.AppendRequest request) {
    return this;
  }

  @Override
  RoleBehavior onHeartbeat(MemberId from, Message.Heartbeat heartbeat) {
    return this;
  }

  @Override
  RoleBehavior onSnapshotChunk(MemberId from, Message.SnapshotChunk chunk) {
    return this;
  }

  @Override
  RoleBehavior onTimeoutNow(MemberId from) {
    return this;
  }

  @Override
  RoleBehavior onAppendAccepted(MemberId from, Message.AppendAccepted reply) {
    Progress follower = recordContact(from);
    if (follower == null || reply.match() > state.log.lastIndex()) {
      return this;
    }
    return matched(follower, reply.match());
  }

  @Override
  RoleBehavior onAppendRejected(MemberId from, Message.AppendRejected reply) {
    Progress follower = recordContact(from);
    if (follower == null) {
      return this;
    }
    LogPosition hint = reply.hint();
    long mayAgree = state.log.lastThatMayAgree(hint.index(), hint.term()).index();
    if (follower.rejected(reply.previous(), mayAgree)) {
      replicator.sendProbe(follower);
    }
    return this;
  }

  @Override
  RoleBehavior onHeartbeatReply(MemberId from, Message.HeartbeatReply reply) {
    Progress follower = recordContact(from);
    if (follower == null) {
      return this;
    }
    replicator.retransmit(follower, reply.round());
    heartbeats.onReply(follower, reply);
    reads.advance();
    return this;
  }

  @Override
  RoleBehavior onSnapshotReply(MemberId from, Message.SnapshotReply reply) {
    Progress follower = recordContact(from);
    if (follower == null || !follower.receives(reply.last())) {
      return this;
    }
    Snapshot snapshot = follower.snapshot();
    if (reply.next() >= snapshot.data().size()) {
      return matched(follower, snapshot.last().index());
    }
    // A reply that requests the chunk in flight is stale. Heartbeat replies resend lost chunks.
    if (reply.next() != follower.offset()) {
      follower.moveTo(reply.next());
      replicator.sendChunk(follower);
    }
    return this;
  }

  @Override
  RoleBehavior onReadRequest(MemberId from, Message.ReadRequest request) {
    Progress follower = recordContact(from);
    if (follower != null) {
      reads.add(from, request.number());
      replicator.sendCommit(follower);
    }
    return this;
  }

  @Override
  RoleBehavior onUnreachable(MemberId member) {
    replicator.follower(member).ifPresent(Progress::unreachable);
    return this;
  }

  @Override
  RoleBehavior onPropose(Input.Propose proposal) {
    if (appender.propose(proposal, transfer.inProgress())) {
      replicator.sendToAll();
    }
    return this;
  }

  @Override
  RoleBehavior onRead(Input.Read read) {
    reads.add(read.request());
    return this;
  }

  @Override
  RoleBehavior onChange(Input.Change change) {
    Optional<Configuration> changed =
        MembershipChanges.apply(state.configuration(), change.change());
    Optional<Refusal> refusal =
        transfer.inProgress()
            ? Optional.of(Refusal.TRANSFERRING)
            : changes.rejection(change.change(), changed);
    if (refusal.isPresent()) {
      state.outbox.reject(change.request(), refusal.get(), 1);
      return this;
    }
    changes.started(change.request());
    appendConfiguration(changed.orElseThrow());
    return this;
  }

  @Override
  RoleBehavior onTransferLeadership(Input.TransferLeadership request) {
    transfer.begin(request);
    return this;
  }

  @Override
  List<FollowerStatus> followers() {
    var statuses = new ArrayList<FollowerStatus>(replicator.followers().size());
    for (Progress follower : replicator.followers()) {
      statuses.add(follower.status());
    }
    return Collections.unmodifiableList(statuses);
  }

  /** Appends a configuration, which takes effect immediately (§6). */
  private void appendConfiguration(Configuration configuration) {
    changes.appended(appender.append(new Entry.Membership(configuration)));
    replicator.followConfiguration();
    transfer.membershipChanged();
    replicator.sendToAll();
  }

  private Progress recordContact(MemberId from) {
    Progress follower = replicator.follower(from).orElse(null);
    if (follower != null) {
      follower.recordContact(state.nowNanos);
    }
    return follower;
  }

  private RoleBehavior matched(Progress follower, long index) {
    boolean advanced = follower.accepted(index);
    if (follower.mode() == FollowerStatus.Sending.SNAPSHOT && mayEndSnapshot(follower)) {
      follower.endSnapshot();
    }
    RoleBehavior next = advanced ? advanceCommit() : this;
    if (next == this) {
      replicator.send(follower);
      transfer.handOver(follower);
    }
    return next;
  }

  /** Returns whether the follower has the snapshot or no longer needs it. */
  private boolean mayEndSnapshot(Progress follower) {
    long sufficient = Math.min(follower.snapshot().last().index(), state.log.firstIndex() - 1);
    return follower.match() >= sufficient;
  }

  /** Advances and sends the commit index; steps down once its own removal is committed (§6). */
  private RoleBehavior advanceCommit() {
    long before = state.log.commitIndex();
    long quorumIndex = quorumIndex();
    if (quorumIndex <= before
        || !state.rules.countsTowardsCommit(state.log.termAt(quorumIndex), state.term())) {
      return this;
    }
    state.log.commitTo(quorumIndex);
    appender.committedSince(before);
    Optional<Configuration> due = changes.due();
    if (due.isPresent()) {
      appendConfiguration(due.get());
    } else {
      replicator.sendToAll();
    }
    reads.advance();
    boolean left = !state.votes() && state.log.configurationCommitted();
    return left ? FollowerRole.waiting(state) : this;
  }

  private long quorumIndex() {
    Configuration configuration = state.configuration();
    return state.rules.committed(
        state.config.quorumRule(),
        replicator.matches(state.rules.committers(configuration)),
        replicator.matches(configuration.outgoing()));
  }
}
