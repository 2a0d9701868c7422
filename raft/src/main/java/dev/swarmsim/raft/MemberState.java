package dev.swarmsim.raft;

import java.util.random.RandomGenerator;

/** State shared by all roles of a member; it survives role changes. */
final class MemberState {
  final MemberId id;
  final RaftConfig config;
  final SafetyRules rules;
  final TickGrid grid;
  final EffectBuffer outbox;
  final Ballot ballot;
  final RaftLog log;
  final ConfirmedReads reads;

  /** Snapshot chunks received in this term. */
  SnapshotAssembly assembly = new SnapshotAssembly();

  /** Time of the current step. */
  long nowNanos;

  /** End of the lease granted to a leader; this member does not vote before then. */
  private long leaseEndNanos = Long.MIN_VALUE;

  MemberState(
      MemberId id,
      RaftConfig config,
      SafetyRules rules,
      RandomGenerator random,
      long nowNanos,
      RaftLog log,
      HardState found) {
    this.id = id;
    this.config = config;
    this.rules = rules;
    this.nowNanos = nowNanos;
    this.grid = new TickGrid(config, random, nowNanos);
    this.reads = new ConfirmedReads(random);
    this.log = log;
    this.outbox = new EffectBuffer(rules, config.electionRules(), log.commitIndex());
    this.ballot = new Ballot(found, outbox);
  }

  long term() {
    return ballot.term();
  }

  /** Advances to a later term and discards partial snapshots: the new leader's may differ. */
  void enter(long term) {
    ballot.enter(term);
    assembly = new SnapshotAssembly();
  }

  Configuration configuration() {
    return log.configuration();
  }

  /** Returns whether this member is a voter. */
  boolean votes() {
    return configuration().votes(id);
  }

  /**
   * Returns whether this member may start an election: it is a voter and has no snapshot to
   * restore. A member whose removal is not known to be committed may too, without counting its own
   * vote, because it may be the only one with a long enough log (dissertation §4.2.2).
   */
  boolean mayCampaign() {
    return (votes() || log.committedConfiguration().votes(id)) && !log.restorePending();
  }

  /**
   * Grants a lease: this member withholds its vote for the next E ticks (dissertation §6.4.1). The
   * lease belongs to the member, not to a role, and survives changes of role and term; otherwise a
   * stray message with a later term would break it.
   */
  void grantLease() {
    if (config.reads() == RaftConfig.Reads.LEASE) {
      leaseEndNanos = grid.electionInterval(nowNanos);
    }
  }

  /** Returns whether a lease granted by this member is still valid. */
  boolean leaseGranted() {
    return nowNanos < leaseEndNanos;
  }

  /** Starts an election, with a pre-vote if configured. */
  RoleBehavior campaign() {
    return config.preVote() ? PreCandidateRole.start(this) : CandidateRole.start(this, false);
  }
}
