package dev.swarmsim.raft;

import dev.swarmsim.raft.quorum.QuorumRule;
import java.util.concurrent.TimeUnit;

/**
 * Protocol parameters of a member. All members of a group use the same values, except for {@code
 * electionRank}.
 *
 * @param tickNanos timer resolution, 1 ms to 1 h; timers fire on the member's own tick boundaries
 * @param heartbeatTicks heartbeat interval in ticks, at least 1
 * @param electionTicks E: each election timeout is drawn from E to 2E-1 ticks (§5.2), and a leader
 *     checks its quorum every E ticks; greater than {@code heartbeatTicks}, usually ten times, and
 *     at most 1,000,000
 * @param electionRank election priority, 0 to 1000: each rank adds E ticks to the election timeout,
 *     so that members of lower rank try first. It affects only timeouts and does not guarantee the
 *     winner
 * @param preVote whether a pre-vote precedes each election (dissertation §9.6)
 * @param checkQuorum whether a leader steps down after E ticks without contact with a quorum, and
 *     members ignore vote requests for E ticks after contact with a leader (dissertation §6.2 and
 *     §4.2.3)
 * @param maxMessageBytes maximum entry bytes per message; a single entry may exceed it
 * @param maxInflight maximum appends in flight per follower, at least 1
 * @param maxInflightBytes maximum entry bytes in flight per follower, at least 1; the append that
 *     reaches the limit is still sent
 * @param gatherBytes batching threshold: while an append is in flight, new entries wait until they
 *     reach this size or the reply arrives; 0 sends immediately. Batching costs at most one round
 *     trip and is meant for low-latency networks. The commit index is then sent only with the next
 *     entries or heartbeat, or when the follower reads, so followers may apply the last entries one
 *     heartbeat later. Above 0, a {@code RaftServer} with a disk also holds proposals so that they
 *     share a sync
 * @param maxUncommittedBytes maximum bytes of uncommitted proposals, at least 0; one proposal is
 *     always allowed
 * @param entriesForSlowFollowers entries retained before a snapshot, so that a slightly lagging
 *     follower needs no snapshot
 * @param snapshotChunkBytes size of a snapshot chunk
 * @param reads how leadership is confirmed before a read is served
 * @param clockDriftPerMille for {@link Reads#LEASE}: how much faster than the leader's a member's
 *     clock may run, 0 to 999
 * @param guardRemovals whether to reject a removal unless a quorum of the remaining voters was
 *     active within E ticks, as SwarmKit does
 * @param quorumRule quorum size; any rule but {@link QuorumRule#MAJORITY} is unsafe and only for
 *     teaching
 * @param electionRules whose election rules apply; {@link ElectionRules#PAPER} unless set
 */
public record RaftConfig(
    long tickNanos,
    int heartbeatTicks,
    int electionTicks,
    int electionRank,
    boolean preVote,
    boolean checkQuorum,
    int maxMessageBytes,
    int maxInflight,
    long maxInflightBytes,
    int gatherBytes,
    long maxUncommittedBytes,
    int entriesForSlowFollowers,
    int snapshotChunkBytes,
    Reads reads,
    int clockDriftPerMille,
    boolean guardRemovals,
    QuorumRule quorumRule,
    ElectionRules electionRules) {

  private static final int MAX_ELECTION_TICKS = 1_000_000;
  private static final int MAX_ELECTION_RANK = 1000;

  /** How leadership is confirmed before a read is served (dissertation §6.4). */
  public enum Reads {
    /** By a heartbeat round that a quorum acknowledges. Does not depend on clocks. */
    QUORUM,
    /**
     * By a lease: no other leader is elected within E-1 ticks of a heartbeat round that a quorum
     * acknowledged. Correct only if no clock is faster than the leader's by more than {@code
     * clockDriftPerMille}. A leader that detects such a clock, or has begun a leadership transfer,
     * falls back to {@link #QUORUM}. Requires {@code checkQuorum}. A member does not vote for E
     * ticks after startup, because it may have granted a lease before a restart.
     */
    LEASE
  }

  public RaftConfig {
    require(
        tickNanos >= TimeUnit.MILLISECONDS.toNanos(1) && tickNanos <= TimeUnit.HOURS.toNanos(1),
        "a tick must be from 1 ms to 1 h, not " + tickNanos + " ns");
    require(heartbeatTicks >= 1, "heartbeatTicks must be at least 1, not " + heartbeatTicks);
    require(
        electionTicks > heartbeatTicks,
        "electionTicks ("
            + electionTicks
            + ") must be more than heartbeatTicks ("
            + heartbeatTicks
            + ")");
    require(
        electionTicks <= MAX_ELECTION_TICKS,
        "electionTicks must be at most " + MAX_ELECTION_TICKS + ", not " + electionTicks);
    require(
        electionRank >= 0 && electionRank <= MAX_ELECTION_RANK,
        "electionRank must be from 0 to " + MAX_ELECTION_RANK + ", not " + electionRank);
    require(maxMessageBytes >= 1, "maxMessageBytes must be at least 1, not " + maxMessageBytes);
    require(maxInflight >= 1, "maxInflight must be at least 1, not " + maxInflight);
    require(maxInflightBytes >= 1, "maxInflightBytes must be at least 1, not " + maxInflightBytes);
    require(gatherBytes >= 0, "gatherBytes must be at least 0, not " + gatherBytes);
    require(
        maxUncommittedBytes >= 0,
        "maxUncommittedBytes must be at least 0, not " + maxUncommittedBytes);
    require(
        entriesForSlowFollowers >= 0,
        "entriesForSlowFollowers must be at least 0, not " + entriesForSlowFollowers);
    require(
        snapshotChunkBytes >= 1,
        "snapshotChunkBytes must be at least 1, not " + snapshotChunkBytes);
    require(
        clockDriftPerMille >= 0 && clockDriftPerMille <= 999,
        "clockDriftPerMille must be from 0 to 999, not " + clockDriftPerMille);
    require(
        reads != Reads.LEASE || checkQuorum,
        "reads by lease need checkQuorum: without it a quorum may elect another leader at any"
            + " time");
  }

  /**
   * Returns Docker's settings: tick 1 s, heartbeat 1 tick, election 10 ticks, check-quorum without
   * pre-vote, 65,535 bytes per message, 256 messages in flight, 500 entries retained, guarded
   * removals (SwarmKit, {@code manager/state/raft}). For Docker's election times, also set {@link
   * ElectionRules#ETCD}.
   */
  public static RaftConfig docker() {
    return new RaftConfig(
        TimeUnit.SECONDS.toNanos(1),
        1,
        10,
        0,
        false,
        true,
        65_535,
        256,
        Long.MAX_VALUE,
        0,
        64L << 20,
        500,
        1 << 20,
        Reads.QUORUM,
        100,
        true,
        QuorumRule.MAJORITY,
        ElectionRules.PAPER);
  }

  /**
   * Returns settings for fast failover on a local network: tick 20 ms, heartbeat 2 ticks, election
   * 15 ticks (300 to 580 ms), pre-vote and check-quorum, 1 MiB per message, 64 messages and 4 MiB
   * in flight, batches of 8 KiB, 10,000 entries retained. The data in flight fits into the 8 MiB
   * that the transport buffers for a slow peer before it drops messages.
   */
  public static RaftConfig local() {
    return docker()
        .but()
        .tickNanos(TimeUnit.MILLISECONDS.toNanos(20))
        .heartbeatTicks(2)
        .electionTicks(15)
        .preVote(true)
        .maxMessageBytes(1 << 20)
        .maxInflight(64)
        .maxInflightBytes(4L << 20)
        // Halves the CPU time of a command under load, and is a tenth faster than 64 KiB.
        .gatherBytes(8 << 10)
        .entriesForSlowFollowers(10_000)
        .build();
  }

  /** Returns a builder initialized with these settings. */
  public RaftConfigBuilder but() {
    return new RaftConfigBuilder(this);
  }

  /** Returns a copy with another quorum rule. */
  public RaftConfig withQuorumRule(QuorumRule rule) {
    return but().quorumRule(rule).build();
  }

  private static void require(boolean holds, String message) {
    if (!holds) {
      throw new IllegalArgumentException(message);
    }
  }
}
