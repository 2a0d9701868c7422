package dev.swarmsim.simulator.base.time;

import java.time.Instant;
import java.util.concurrent.CompletableFuture;

/** Virtual time for code that waits on futures. */
public interface VirtualClock {
  /** The date at which every simulated world starts. */
  Instant EPOCH = Instant.parse("2026-01-01T00:00:00Z");

  /** Returns virtual time now, in nanoseconds since the world began. */
  long nowNanos();

  /**
   * Returns the date, in nanoseconds since {@link #EPOCH}. On a machine it can jump and be
   * negative, so use it for timestamps and certificates, never for timeouts.
   */
  default long wallNanos() {
    return nowNanos();
  }

  /** Completes after a delay, on virtual time. */
  CompletableFuture<Void> sleep(long delayNanos);
}
