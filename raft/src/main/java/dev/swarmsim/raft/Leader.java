package dev.swarmsim.raft;

import dev.swarmsim.raft.Effect.Refusal;
import java.util.List;
import java.util.Optional;

/** Leader role: appends proposals, replicates them and commits on a quorum (§5.3, §5.4). */
final class Leader implements RoleBehavior {
  private final MemberState state;
  private final Intake intake;
  private final Replicator replicator;
  private final Office office;
  private final LeaderReads reads;
  private final LeaderChanges changes;
  private final LeaderTransfer transfer;

  private Leader(MemberState state) {
    long firstOwnIndex = state.log.lastIndex() + 1;
    this.state = state;
    this.intake = new Intake(state);
    this.replicator = new Replicator(state);
    this.office = new Office(state, replicator);
    this.reads = new LeaderReads(state, office, firstOwnIndex);
    this.changes = new LeaderChanges(state, replicator, office, firstOwnIndex);
    this.transfer = new LeaderTransfer(state, replicator, office);
  }

  /**
   * Becomes leader and appends a no-op entry, whose commit also commits the entries of earlier
   * terms (§5.4.2, §8).
   */
  static RoleBehavior elected(MemberState state) {
    Leader leader = new Leader(state);
    leader.intake.append(new Entry.Noop());
    leader.replicator.sendToAll();
    return leader;
  }

  @Override
  public MemberState state() {
    return state;
  }

  @Override
  public Effect.Role role() {
    return Effect.Role.LEADER;
  }

  @Override
  public Optional<MemberId> leader() {
    return Optional.of(state.id);
  }

  @Override
  public long deadlineNanos() {
    return Math.min(office.deadlineNanos(), transfer.deadlineNanos());
  }

  /** Always true: a leader that had lost its quorum would have stepped down. */
  @Override
  public boolean leased() {
    return true;
  }

  @Override
  public RoleBehavior onDeadline() {
    transfer.onDeadline();
    if (!office.onDeadline()) {
      return Follower.waiting(state);
    }
    reads.advance();
    return this;
  }

  @Override
  public void left() {
    reads.refuseAll();
    transfer.left();
  }

  @Override
  public RoleBehavior onPersisted() {
    return advanceCommit();
  }

  /** Ignores the request: a term cannot have two leaders. */
  @Override
  public RoleBehavior onAppendRequest(MemberId from, Message.AppendRequest request) {
    return this;
  }

  @Override
  public RoleBehavior onHeartbeat(MemberId from, Message.Heartbeat heartbeat) {
    return this;
  }

  @Override
  public RoleBehavior onSnapshotChunk(MemberId from, Message.SnapshotChunk chunk) {
    return this;
  }

  @Override
  public RoleBehavior onTimeoutNow(MemberId from) {
    return this;
  }

  @Override
  public RoleBehavior onAppendAccepted(MemberId from, Message.AppendAccepted reply) {
    Progress follower = heard(from);
    if (follower == null || reply.match() > state.log.lastIndex()) {
      return this;
    }
    return matched(follower, reply.match());
  }

  @Override
  public RoleBehavior onAppendRejected(MemberId from, Message.AppendRejected reply) {
    Progress follower = heard(from);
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
  public RoleBehavior onHeartbeatReply(MemberId from, Message.HeartbeatReply reply) {
    Progress follower = heard(from);
    if (follower == null) {
      return this;
    }
    replicator.livesOn(follower, reply.round());
    office.answered(follower, reply);
    reads.advance();
    return this;
  }

  @Override
  public RoleBehavior onSnapshotReply(MemberId from, Message.SnapshotReply reply) {
    Progress follower = heard(from);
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
      replicator.sendPiece(follower);
    }
    return this;
  }

  @Override
  public RoleBehavior onReadRequest(MemberId from, Message.ReadRequest request) {
    Progress follower = heard(from);
    if (follower != null) {
      reads.ask(from, request.number());
      replicator.tellCommit(follower);
    }
    return this;
  }

  @Override
  public RoleBehavior onUnreachable(MemberId member) {
    replicator.follower(member).ifPresent(Progress::unreachable);
    return this;
  }

  @Override
  public RoleBehavior onPropose(Input.Propose proposal) {
    if (intake.take(proposal, transfer.underWay())) {
      replicator.sendToAll();
    }
    return this;
  }

  @Override
  public RoleBehavior onRead(Input.Read read) {
    reads.ask(read.request());
    return this;
  }

  @Override
  public RoleBehavior onChange(Input.Change change) {
    Optional<Configuration> changed =
        MembershipChanges.apply(state.configuration(), change.change());
    Optional<Refusal> refusal =
        transfer.underWay()
            ? Optional.of(Refusal.TRANSFERRING)
            : changes.refusal(change.change(), changed);
    if (refusal.isPresent()) {
      state.outbox.refuse(change.request(), refusal.get(), 1);
      return this;
    }
    changes.taken(change.request());
    enter(changed.orElseThrow());
    return this;
  }

  @Override
  public RoleBehavior onTransferLeadership(Input.TransferLeadership request) {
    transfer.begin(request);
    return this;
  }

  @Override
  public List<FollowerStatus> followers() {
    return replicator.followers().stream().map(Progress::status).toList();
  }

  /** Appends a configuration, which takes effect immediately (§6). */
  private void enter(Configuration configuration) {
    changes.placed(intake.append(new Entry.Membership(configuration)));
    replicator.followConfiguration();
    transfer.membershipChanged();
    replicator.sendToAll();
  }

  private Progress heard(MemberId from) {
    Progress follower = replicator.follower(from).orElse(null);
    if (follower != null) {
      follower.heard(state.nowNanos);
    }
    return follower;
  }

  private RoleBehavior matched(Progress follower, long index) {
    boolean news = follower.accepted(index);
    if (follower.mode() == FollowerStatus.Sending.SNAPSHOT && mayEndSnapshot(follower)) {
      follower.endSnapshot();
    }
    RoleBehavior next = news ? advanceCommit() : this;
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
    long quorumHas = quorumHas();
    if (quorumHas <= before
        || !state.rules.countsTowardsCommit(state.log.termAt(quorumHas), state.term())) {
      return this;
    }
    state.log.commitTo(quorumHas);
    intake.committedSince(before);
    Optional<Configuration> due = changes.due();
    if (due.isPresent()) {
      enter(due.get());
    } else {
      replicator.sendToAll();
    }
    reads.advance();
    boolean left = !state.votes() && state.log.configurationCommitted();
    return left ? Follower.waiting(state) : this;
  }

  private long quorumHas() {
    Configuration configuration = state.configuration();
    return state.rules.committed(
        state.config.quorumRule(),
        replicator.matches(state.rules.committers(configuration)),
        replicator.matches(configuration.outgoing()));
  }
}
