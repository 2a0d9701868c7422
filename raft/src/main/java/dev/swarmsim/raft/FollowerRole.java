package dev.swarmsim.raft;

import dev.swarmsim.raft.Message.AppendAccepted;
import dev.swarmsim.raft.Message.AppendRejected;
import dev.swarmsim.raft.Message.SnapshotReply;
import java.util.List;
import java.util.Optional;

/** Follower role: stores the leader's entries and starts an election on timeout (§5.2). */
final class FollowerRole extends RoleBehavior {
  private final MemberState state;
  private final FollowerReads reads;
  private Optional<MemberId> leader;
  private long deadlineNanos;
  private long leaseEndNanos;

  private FollowerRole(MemberState state, Optional<MemberId> leader, long deadlineNanos) {
    this.state = state;
    this.reads = new FollowerReads(state);
    this.leader = leader;
    this.deadlineNanos = deadlineNanos;
    this.leaseEndNanos = state.grid.electionInterval(state.nowNanos);
  }

  /** Returns a follower with no leader and a new election timeout. */
  static FollowerRole waiting(MemberState state) {
    return new FollowerRole(state, Optional.empty(), state.grid.electionDeadline(state.nowNanos));
  }

  /** Returns a follower with no leader that keeps an existing election deadline. */
  static FollowerRole withDeadline(MemberState state, long deadlineNanos) {
    return new FollowerRole(state, Optional.empty(), deadlineNanos);
  }

  /** Returns a follower that has just received a message from the given leader. */
  static FollowerRole of(MemberState state, MemberId leader) {
    state.grantLease();
    return new FollowerRole(
        state, Optional.of(leader), state.grid.electionDeadline(state.nowNanos));
  }

  @Override
  MemberState state() {
    return state;
  }

  @Override
  Effect.Role role() {
    return Effect.Role.FOLLOWER;
  }

  @Override
  Optional<MemberId> leader() {
    return leader;
  }

  @Override
  long deadlineNanos() {
    return deadlineNanos;
  }

  @Override
  RoleBehavior onDeadline() {
    if (state.mayCampaign()) {
      return state.campaign();
    }
    // This member cannot start an election, but it no longer assumes that the leader is up.
    return waiting(state);
  }

  @Override
  boolean leased() {
    return leader.isPresent() && state.nowNanos < leaseEndNanos;
  }

  @Override
  void onExit() {
    reads.rejectAll();
  }

  @Override
  RoleBehavior onRead(Input.Read read) {
    if (leader.isEmpty()) {
      state.outbox.reject(read.request(), Effect.Refusal.NOT_LEADER, 1);
    } else {
      reads.add(read.request(), leader.get());
    }
    return this;
  }

  @Override
  RoleBehavior onReadReply(MemberId from, Message.ReadReply reply) {
    reads.onReply(reply, from);
    return this;
  }

  @Override
  RoleBehavior onForgetLeader() {
    if (state.config.reads() != RaftConfig.Reads.LEASE) {
      leader = Optional.empty();
      reads.rejectAll();
    }
    return this;
  }

  @Override
  RoleBehavior onVoteRequest(MemberId from, Message.VoteRequest request) {
    boolean granted = Voting.reply(state, leader, from, request);
    if (state.rules.voteResetsTimer(granted)) {
      deadlineNanos = state.grid.restartedDeadline(state.nowNanos);
    }
    return this;
  }

  @Override
  RoleBehavior onAppendRequest(MemberId from, Message.AppendRequest request) {
    onLeaderContact(from);
    LogPosition previous = request.previous();
    if (previous.index() < state.log.commitIndex()) {
      // Outdated request. Committed entries are the same on all members, so they match.
      state.outbox.sendWhenDurable(from, new AppendAccepted(state.term(), state.log.commitIndex()));
      return this;
    }
    if (!state.rules.attaches(previous, state.log.termAt(previous.index()))) {
      if (previous.index() == state.log.commitIndex()) {
        // Committed entries differ, as after a split brain under an unsafe quorum rule. Nothing can
        // repair that, and the leader would repeat this request after each rejection, without end.
        return this;
      }
      LogPosition hint = state.log.lastThatMayAgree(previous.index(), previous.term());
      state.outbox.send(from, new AppendRejected(state.term(), previous.index(), hint));
      return this;
    }
    merge(request.entries());
    long lastCovered = previous.index() + request.entries().size();
    state.log.commitTo(state.rules.followerCommit(request.commit(), lastCovered));
    long match = state.rules.match(lastCovered, state.log.lastIndex());
    state.outbox.sendWhenDurable(from, new AppendAccepted(state.term(), match));
    return this;
  }

  @Override
  RoleBehavior onHeartbeat(MemberId from, Message.Heartbeat heartbeat) {
    onLeaderContact(from);
    // The leader has capped the commit index at this member's match index.
    state.log.commitTo(heartbeat.commit());
    state.outbox.send(
        from, new Message.HeartbeatReply(state.term(), heartbeat.round(), state.nowNanos));
    reads.heartbeat(from);
    return this;
  }

  @Override
  RoleBehavior onSnapshotChunk(MemberId from, Message.SnapshotChunk chunk) {
    onLeaderContact(from);
    LogPosition last = chunk.last();
    if (last.index() <= state.log.commitIndex()) {
      state.outbox.sendWhenDurable(from, new AppendAccepted(state.term(), state.log.commitIndex()));
      return this;
    }
    if (state.rules.hasSnapshot(last, state.log.termAt(last.index()))) {
      // The log already covers the snapshot; keep the entries that follow it (§7).
      state.log.commitTo(last.index());
      state.outbox.sendWhenDurable(from, new AppendAccepted(state.term(), last.index()));
      return this;
    }
    SnapshotAssembly assembly = state.assembly;
    Optional<Snapshot> complete = assembly.add(chunk);
    if (assembly.corrupt()) {
      return this; // No reply: the leader resends the last chunk and then gets the right offset.
    }
    if (complete.isPresent()) {
      state.log.install(complete.get());
      state.outbox.snapshot(complete.get());
      state.assembly = new SnapshotAssembly();
    }
    state.outbox.sendWhenDurable(from, new SnapshotReply(state.term(), last, assembly.next()));
    return this;
  }

  private void onLeaderContact(MemberId from) {
    if (leader.isEmpty() || !leader.get().equals(from)) {
      leader = Optional.of(from);
    }
    state.grantLease();
    deadlineNanos = state.grid.restartedDeadline(state.nowNanos);
    leaseEndNanos = state.grid.electionInterval(state.nowNanos);
  }

  /** Appends missing entries and removes those that conflict with the leader's (§5.3). */
  private void merge(List<Entry> entries) {
    RaftLog log = state.log;
    long changedFrom = Long.MAX_VALUE;
    for (Entry entry : entries) {
      long ownTerm = log.termAt(entry.index());
      if (ownTerm != RaftLog.UNKNOWN_TERM) {
        if (!state.rules.conflicts(ownTerm, entry.term())) {
          continue;
        }
        log.truncateFrom(entry.index(), state.rules.rollBackMembershipsFrom(entry.index()));
      }
      log.append(entry);
      changedFrom = Math.min(changedFrom, entry.index());
    }
    if (changedFrom != Long.MAX_VALUE) {
      state.outbox.entriesFrom(changedFrom);
    }
  }
}
