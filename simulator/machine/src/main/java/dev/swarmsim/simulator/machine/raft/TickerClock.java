package dev.swarmsim.simulator.machine.raft;

import java.util.function.LongSupplier;

/**
 * The time that a Raft member counts. SwarmKit and etcd take ticks from a Go ticker in the loop
 * that also writes the log. The ticker buffers one tick and drops the rest, so however long that
 * loop waits for the disk or the process is paused, the member's timers advance by one tick at
 * most.
 */
final class TickerClock {
  private final LongSupplier monotonic;
  private final long tickNanos;
  private long droppedNanos;
  private long limitNanos = Long.MAX_VALUE;
  private int blockers;

  TickerClock(LongSupplier monotonic, long tickNanos) {
    this.monotonic = monotonic;
    this.tickNanos = tickNanos;
  }

  long nowNanos() {
    return Math.min(monotonic.getAsLong() - droppedNanos, limitNanos);
  }

  /** Jumps forward, as if the ticks up to that time had arrived together. */
  void advanceTo(long nanos) {
    long jump = Math.max(0, nanos - nowNanos());
    droppedNanos -= jump;
    if (blockers > 0) {
      limitNanos += jump;
    }
  }

  /** Drops the ticks of quiet time that was skipped. */
  void skipped(long nanos) {
    droppedNanos += nanos;
  }

  /** Marks the loop as blocked until the matching {@link #unblock}. Calls may overlap. */
  void block() {
    if (blockers++ == 0) {
      limitNanos = nowNanos() + tickNanos;
    }
  }

  void unblock() {
    if (--blockers == 0) {
      droppedNanos = monotonic.getAsLong() - nowNanos();
      limitNanos = Long.MAX_VALUE;
    }
  }

  /**
   * Converts a deadline to the machine's monotonic clock; {@link Long#MAX_VALUE} if it cannot be
   * reached while the loop is blocked.
   */
  long monotonicAt(long deadlineNanos) {
    return deadlineNanos == Long.MAX_VALUE || deadlineNanos > limitNanos
        ? Long.MAX_VALUE
        : deadlineNanos + droppedNanos;
  }
}
