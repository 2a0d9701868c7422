package dev.swarmsim.raft;

import java.util.random.RandomGenerator;

/**
 * Aligns a member's timers to its tick boundaries, whose phase is chosen randomly at startup.
 *
 * <p>Timeouts are counted as a ticker would count them: a timeout of r ticks ends at the r-th
 * boundary after its start, so it lasts between r-1 and r ticks.
 */
final class TickGrid {
  private final long originNanos;
  private final long tickNanos;
  private final int electionTicks;
  private final int rankTicks;
  private final RandomGenerator random;
  private final boolean keepsTimeout;
  private int timeoutTicks;

  /** Draws the phase uniformly from {@code [0, tick)}. */
  TickGrid(RaftConfig config, RandomGenerator random, long nowNanos) {
    this.tickNanos = config.tickNanos();
    this.electionTicks = config.electionTicks();
    this.rankTicks = Math.multiplyExact(config.electionRank(), electionTicks);
    this.random = random;
    this.keepsTimeout = config.electionRules() == ElectionRules.ETCD;
    this.originNanos = nowNanos + random.nextLong(tickNanos);
  }

  /** Returns the instant of the {@code ticks}-th boundary after {@code nowNanos}. */
  long after(long nowNanos, int ticks) {
    long passed = Math.floorDiv(nowNanos - originNanos, tickNanos);
    return originNanos + (passed + ticks) * tickNanos;
  }

  /** Returns the end of a lease or interval of E ticks that begins now. */
  long electionInterval(long nowNanos) {
    return after(nowNanos, electionTicks);
  }

  /**
   * Returns a new election deadline: uniformly E to 2E-1 ticks from now (§5.2), plus E ticks per
   * rank.
   */
  long electionDeadline(long nowNanos) {
    timeoutTicks = rankTicks + electionTicks + random.nextInt(electionTicks);
    return after(nowNanos, timeoutTicks);
  }

  /** Returns the deadline of a timer that restarts within a term; etcd reuses the last timeout. */
  long restartedDeadline(long nowNanos) {
    return keepsTimeout ? after(nowNanos, timeoutTicks) : electionDeadline(nowNanos);
  }
}
