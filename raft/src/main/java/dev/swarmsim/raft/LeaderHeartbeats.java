package dev.swarmsim.raft;

import dev.swarmsim.raft.quorum.Quorums;
import dev.swarmsim.raft.quorum.VoteResult;
import java.util.List;

/**
 * Sends heartbeat rounds and tracks their replies to confirm leadership: check-quorum, read
 * confirmation and the lease (§5.2; dissertation §6.2, §6.4).
 */
final class LeaderHeartbeats {
  /** Number of recent rounds whose replies can renew the lease. */
  private static final int TRACKED_ROUNDS = 64;

  private final MemberState state;
  private final Replicator replicator;
  private final long[] sentNanos = new long[TRACKED_ROUNDS];
  private long round;
  private long commitAtRound;
  private long heartbeatNanos;
  private long quorumCheckNanos;
  private final long sinceNanos;
  private boolean leaseTrusted = true;
  private long leaseSuspendedUntilNanos = Long.MIN_VALUE;

  LeaderHeartbeats(MemberState state, Replicator replicator) {
    this.state = state;
    this.replicator = replicator;
    this.sinceNanos = state.nowNanos;
    this.commitAtRound = state.log.commitIndex();
    this.heartbeatNanos = state.grid.after(state.nowNanos, state.config.heartbeatTicks());
    this.quorumCheckNanos = state.grid.electionInterval(state.nowNanos);
  }

  /** Returns when {@link #onDeadline} is next due. */
  long deadlineNanos() {
    return state.config.checkQuorum() ? Math.min(heartbeatNanos, quorumCheckNanos) : heartbeatNanos;
  }

  /**
   * Checks the quorum and sends heartbeats, if due.
   *
   * @return false if the leader must step down: too few voters were active since the last check
   */
  boolean onDeadline() {
    if (state.config.checkQuorum() && state.nowNanos >= quorumCheckNanos) {
      if (!checkQuorum()) {
        return false;
      }
      quorumCheckNanos = state.grid.electionInterval(state.nowNanos);
    }
    if (state.nowNanos >= heartbeatNanos) {
      startRound();
      heartbeatNanos = state.grid.after(state.nowNanos, state.config.heartbeatTicks());
    }
    return true;
  }

  /** Starts a heartbeat round and returns its number. */
  long startRound() {
    round++;
    sentNanos[slot(round)] = state.nowNanos;
    commitAtRound = state.log.commitIndex();
    replicator.sendHeartbeats(round);
    return round;
  }

  /** Records a heartbeat reply and checks the follower's clock for drift. */
  void onReply(Progress follower, Message.HeartbeatReply reply) {
    if (reply.round() < 1 || reply.round() > round) {
      return;
    }
    follower.confirmed(reply.round());
    if (isTracked(reply.round())) {
      boolean fast =
          follower
              .clock()
              .runsFast(
                  sentNanos[slot(reply.round())],
                  state.nowNanos,
                  reply.clockNanos(),
                  state.config.clockDriftPerMille());
      leaseTrusted &= !fast;
    }
  }

  /** Returns the latest round acknowledged by a quorum, which proves leadership at its start. */
  long confirmedRound() {
    Configuration configuration = state.configuration();
    long confirmed =
        Quorums.committedIndex(
            state.config.quorumRule(),
            rounds(configuration.voters()),
            rounds(configuration.outgoing()));
    return Math.min(confirmed, round);
  }

  /**
   * Returns whether no other leader can have been elected yet (dissertation §6.4.1): voters that
   * acknowledged a round withhold their vote for E-1 ticks on their own clocks.
   */
  boolean holdsLease() {
    if (!leaseTrusted
        || state.nowNanos < leaseSuspendedUntilNanos
        || state.config.reads() != RaftConfig.Reads.LEASE) {
      return false;
    }
    long confirmed = confirmedRound();
    boolean alone = confirmed == round && replicator.followers().isEmpty();
    return alone
        || (isTracked(confirmed)
            && state.nowNanos < state.rules.leaseEnd(sentNanos[slot(confirmed)], leaseNanos()));
  }

  /**
   * Gives up the lease for the rest of the term, because a transfer can now succeed at any time.
   */
  void endLease(long transferEndNanos) {
    leaseSuspendedUntilNanos = state.rules.leaseSuspendedUntil(transferEndNanos);
  }

  /** Returns whether the follower has all entries committed before the last heartbeat round. */
  boolean caughtUp(Progress follower) {
    return follower.mode() == FollowerStatus.Sending.REPLICATE && follower.match() >= commitAtRound;
  }

  /** Returns whether a quorum of these voters was active within the last E ticks. */
  boolean quorumActive(List<Member> voters) {
    long since = electionTicksAgo();
    int activeVotes = 0;
    for (Member voter : voters) {
      boolean self = voter.id().equals(state.id);
      if (self
          || replicator.follower(voter.id()).filter(one -> one.activeSince(since)).isPresent()) {
        activeVotes++;
      }
    }
    return Quorums.votes(state.config.quorumRule(), voters.size(), activeVotes, 0)
        == VoteResult.WON;
  }

  /** Returns whether leadership began less than E ticks ago, so silent members may still reply. */
  boolean isNew() {
    return sinceNanos > electionTicksAgo();
  }

  private long electionTicksAgo() {
    return state.nowNanos - state.config.electionTicks() * state.config.tickNanos();
  }

  private boolean checkQuorum() {
    Configuration configuration = state.configuration();
    VoteResult activeVotes =
        activeVotes(configuration.voters()).and(activeVotes(configuration.outgoing()));
    for (Progress follower : replicator.followers()) {
      follower.setActive(false);
    }
    return state.rules.keepsLeadership(activeVotes);
  }

  private VoteResult activeVotes(List<Member> voters) {
    int active = 0;
    for (Member voter : voters) {
      boolean self = voter.id().equals(state.id);
      if (self || replicator.follower(voter.id()).map(Progress::active).orElse(false)) {
        active++;
      }
    }
    return Quorums.votes(state.config.quorumRule(), voters.size(), active, 0);
  }

  private long[] rounds(List<Member> voters) {
    long[] rounds = new long[voters.size()];
    for (int i = 0; i < rounds.length; i++) {
      MemberId id = voters.get(i).id();
      rounds[i] =
          id.equals(state.id)
              ? round
              : replicator.follower(id).map(Progress::confirmedRound).orElse(0L);
    }
    return rounds;
  }

  private boolean isTracked(long number) {
    return number >= 1 && number > round - TRACKED_ROUNDS;
  }

  private static int slot(long number) {
    return (int) (number % TRACKED_ROUNDS);
  }

  /**
   * Returns the lease duration, shortened by the allowed drift in case the leader's clock is slow.
   */
  private long leaseNanos() {
    long promised = (state.config.electionTicks() - 1) * state.config.tickNanos();
    return promised / 1000 * (1000 - state.config.clockDriftPerMille());
  }
}
