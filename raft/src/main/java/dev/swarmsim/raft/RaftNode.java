package dev.swarmsim.raft;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * One member of a Raft group: a state machine without clock, thread or socket. Equal inputs produce
 * equal effects.
 *
 * <p>Not thread-safe. The package documentation explains how to host it.
 */
public final class RaftNode {
  /** Maximum command size: 1.5 MiB, SwarmKit's limit for one transaction. */
  public static final int MAX_COMMAND_BYTES = 3 << 19;

  /** Estimated heap of an entry besides its command, which limits in bytes count too. */
  public static final int ENTRY_HEAP_BYTES = RaftLog.ENTRY_HEAP_BYTES;

  private record RoleStatus(Effect.Role role, long term, Optional<MemberId> leader) {
    boolean matches(Effect.Role nowRole, long nowTerm, Optional<MemberId> nowLeader) {
      return role == nowRole && term == nowTerm && leader.equals(nowLeader);
    }
  }

  private final MemberState state;
  private final TermRules termRules;
  private final long startNanos;
  private RoleBehavior role;
  private boolean started;
  private RoleStatus published;
  private Configuration publishedConfiguration;

  /**
   * Creates a member from its recovered state. The first step emits the snapshot and the entries
   * known to be committed. It also makes a sole voter start an election, unless a lease may still
   * be valid.
   *
   * @param id this member
   * @param durable the result of all writes that were reported durable
   * @param random source of the tick phase and election timeouts
   * @param nowNanos the member's clock, in nanoseconds from any origin
   * @throws IllegalArgumentException if the recovered log has a gap
   */
  public RaftNode(
      MemberId id, RaftConfig config, DurableState durable, RandomGenerator random, long nowNanos) {
    this(id, config, durable, random, nowNanos, new SafetyRules());
  }

  /**
   * Creates a member whose oldest entries stay on disk, as after {@link #evict}. No {@link
   * Effect.Apply} contains them, so the host must read and apply them itself.
   *
   * @param durable has the later entries, of which the first must be committed
   * @param landmarks {@link LogOutline#landmarks} of the entries between the snapshot and those;
   *     empty if there are none
   */
  public RaftNode(
      MemberId id,
      RaftConfig config,
      DurableState durable,
      List<Entry> landmarks,
      RandomGenerator random,
      long nowNanos) {
    this(
        new MemberState(
            id,
            config,
            new SafetyRules(),
            random,
            nowNanos,
            new RaftLog(durable, landmarks),
            durable.hardState()));
  }

  /** Creates a member with the given safety rules, so that tests can plant bugs. */
  RaftNode(
      MemberId id,
      RaftConfig config,
      DurableState durable,
      RandomGenerator random,
      long nowNanos,
      SafetyRules rules) {
    this(
        new MemberState(
            id, config, rules, random, nowNanos, new RaftLog(durable), durable.hardState()));
  }

  private RaftNode(MemberState state) {
    this.state = state;
    termRules = new TermRules(state);
    startNanos = state.nowNanos;
    // The member may have granted a lease before a restart.
    state.grantLease();
    role = FollowerRole.waiting(state);
    published = roleStatus();
    publishedConfiguration = state.configuration();
  }

  /**
   * Processes one input and returns its effects.
   *
   * @param nowNanos the current time, never less than in an earlier step
   * @return the effects in order; at most one {@link Effect.Persist}, which comes first
   * @throws IllegalArgumentException if time goes backwards, or the input reports a write that was
   *     never requested or a snapshot of unapplied entries
   */
  public List<Effect> step(long nowNanos, Input input) {
    if (nowNanos < state.nowNanos) {
      throw new IllegalArgumentException(
          "time went backwards from %d to %d ns; use a monotonic clock"
              .formatted(state.nowNanos, nowNanos));
    }
    state.nowNanos = nowNanos;
    if (!started) {
      start();
    }
    RoleBehavior next = handle(input);
    if (next != role) {
      role.onExit();
      role = next;
    }
    publishChanges();
    emitCommitted();
    return state.outbox.flush(state.ballot, state.log);
  }

  /** Returns when the next {@link Input.Woken} is due; the first is due immediately. */
  public long deadlineNanos() {
    return started ? role.deadlineNanos() : startNanos;
  }

  /** Returns this member's id. */
  public MemberId id() {
    return state.id;
  }

  /** Returns the protocol parameters. */
  public RaftConfig config() {
    return state.config;
  }

  /** Returns the time of the last step, or the start time before the first step. */
  public long clockNanos() {
    return state.nowNanos;
  }

  /** Returns the current role. */
  public Effect.Role role() {
    return published.role();
  }

  /** Returns the current term. */
  public long term() {
    return state.term();
  }

  /** Returns the candidate that this member voted for in the current term, possibly itself. */
  public Optional<MemberId> votedFor() {
    return state.ballot.vote();
  }

  /** Returns the leader of the current term, if known. */
  public Optional<MemberId> leader() {
    return published.leader();
  }

  /** Returns the highest index known to be committed. */
  public long commitIndex() {
    return state.log.commitIndex();
  }

  /** Returns the highest index passed to the application. */
  public long appliedIndex() {
    return state.log.appliedIndex();
  }

  /** Returns the latest configuration in the log, committed or not. */
  public Configuration configuration() {
    return state.configuration();
  }

  /** Returns the progress of each follower, sorted by id; empty unless this member leads. */
  public List<FollowerStatus> followers() {
    return role.followers();
  }

  /** Returns a view of the log for use between steps. */
  public LogView log() {
    return state.log;
  }

  /**
   * Removes the oldest applied entries from the heap until the rest fit. Call it between steps.
   *
   * <p>For a follower that needs evicted entries, a leader sends one {@link Message.AppendRequest}
   * at a time, without entries. The host must add those that follow {@code previous} from its disk.
   *
   * @param maxBytes the limit for {@link #cachedBytes}
   * @param through the last index that may be evicted; without a disk, that of the snapshot
   */
  public void evict(long maxBytes, long through) {
    state.log.evict(maxBytes, through);
  }

  /** Returns the index of the first entry that is in the heap. */
  public long firstCachedIndex() {
    return state.log.firstCachedIndex();
  }

  /** Returns the estimated heap of the entries. */
  public long cachedBytes() {
    return state.log.cachedBytes();
  }

  /** Returns the part of {@link #cachedBytes} that is not applied, and so cannot be evicted. */
  public long unappliedBytes() {
    return state.log.unappliedBytes();
  }

  /** Returns the estimated heap of an entry. */
  public static long heapBytes(Entry entry) {
    return RaftLog.heapBytes(entry);
  }

  private void start() {
    started = true;
    Configuration configuration = state.configuration();
    boolean alone = state.votes() && configuration.voters().size() == 1 && !configuration.joint();
    // Until this configuration is committed, a leader of the previous one may hold a lease.
    if (alone && (state.log.configurationCommitted() || !state.leaseGranted())) {
      role = state.campaign();
    }
  }

  private RoleBehavior handle(Input input) {
    return switch (input) {
      case Input.Woken() -> state.nowNanos >= role.deadlineNanos() ? role.onDeadline() : role;
      // Ignore messages that claim to come from this member.
      case Input.Received(MemberId from, Message message) ->
          from.equals(state.id) ? role : receive(from, message);
      case Input.Persisted(long number) -> {
        state.outbox.persisted(number);
        state.log.persisted(number);
        yield role.onPersisted();
      }
      case Input.Propose proposal -> role.onPropose(proposal);
      case Input.Read read -> role.onRead(read);
      case Input.Change change -> role.onChange(change);
      case Input.TransferLeadership transfer -> role.onTransferLeadership(transfer);
      case Input.ForgetLeader() -> role.onForgetLeader();
      case Input.SnapshotTaken(long appliedIndex, var data) -> {
        onSnapshotTaken(appliedIndex, data);
        yield role;
      }
      case Input.Unreachable(MemberId member) -> role.onUnreachable(member);
    };
  }

  private RoleBehavior receive(MemberId from, Message message) {
    Optional<RoleBehavior> admitted = termRules.admit(role, from, message);
    return admitted.isPresent() ? dispatch(admitted.get(), from, message) : role;
  }

  private static RoleBehavior dispatch(RoleBehavior role, MemberId from, Message message) {
    return switch (message) {
      case Message.Heartbeat heartbeat -> role.onHeartbeat(from, heartbeat);
      case Message.HeartbeatReply reply -> role.onHeartbeatReply(from, reply);
      case Message.AppendRequest request -> role.onAppendRequest(from, request);
      case Message.AppendAccepted reply -> role.onAppendAccepted(from, reply);
      case Message.PreVoteRequest request -> role.onPreVoteRequest(from, request);
      case Message.PreVoteReply reply -> role.onPreVoteReply(from, reply);
      case Message.VoteRequest request -> role.onVoteRequest(from, request);
      case Message.VoteReply reply -> role.onVoteReply(from, reply);
      case Message.AppendRejected reply -> role.onAppendRejected(from, reply);
      case Message.SnapshotChunk chunk -> role.onSnapshotChunk(from, chunk);
      case Message.SnapshotReply reply -> role.onSnapshotReply(from, reply);
      case Message.ReadRequest request -> role.onReadRequest(from, request);
      case Message.ReadReply reply -> role.onReadReply(from, reply);
      case Message.TimeoutNow now -> role.onTimeoutNow(from);
    };
  }

  /** Compacts the log. Ignores a snapshot that is not newer than the current one. */
  private void onSnapshotTaken(long appliedIndex, ByteString data) {
    if (appliedIndex > state.log.appliedIndex()) {
      throw new IllegalArgumentException(
          "a snapshot of index %d, but only %d is applied"
              .formatted(appliedIndex, state.log.appliedIndex()));
    }
    if (appliedIndex > state.log.snapshotPosition().index()) {
      state.outbox.snapshot(
          state.log.compact(appliedIndex, data, state.config.entriesForSlowFollowers()));
    }
  }

  @SuppressWarnings("ReferenceEquality") // A shortcut; equals() follows.
  private void publishChanges() {
    if (!published.matches(role.role(), state.term(), role.leader())) {
      published = roleStatus();
      state.outbox.add(
          new Effect.RoleChanged(published.role(), published.term(), published.leader()));
    }
    Configuration configuration = state.configuration();
    // Most steps do not change the configuration, and comparing members is slow.
    if (configuration != publishedConfiguration && !configuration.equals(publishedConfiguration)) {
      state.outbox.add(new Effect.MembershipChanged(configuration));
    }
    publishedConfiguration = configuration;
  }

  /** Emits the snapshot, entries and reads that are committed and locally durable. */
  private void emitCommitted() {
    if (state.log.restorePending()) {
      state
          .log
          .takeRestorable()
          .ifPresent(snapshot -> state.outbox.add(new Effect.Restore(snapshot)));
    }
    List<Entry> applicable = state.log.takeApplicable();
    if (!applicable.isEmpty()) {
      state.outbox.add(new Effect.Apply(applicable));
    }
    state.reads.emitReady(state.log.appliedIndex(), state.outbox);
  }

  private RoleStatus roleStatus() {
    return new RoleStatus(role.role(), state.term(), role.leader());
  }
}
