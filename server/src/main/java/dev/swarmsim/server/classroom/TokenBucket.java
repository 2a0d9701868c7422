package dev.swarmsim.server.classroom;

import java.util.function.LongSupplier;

/** Rate limit that allows bursts. Thread-safe. */
final class TokenBucket {
  private static final double NANOS_PER_SECOND = 1e9;

  private final double capacity;
  private final double perSecond;
  private final LongSupplier clock;
  private double tokens;
  private long filledNanos;

  TokenBucket(double capacity, double perSecond, LongSupplier clock) {
    this.capacity = capacity;
    this.perSecond = perSecond;
    this.clock = clock;
    this.tokens = capacity;
    this.filledNanos = clock.getAsLong();
  }

  /** Takes tokens; returns false and takes none if there are too few. */
  synchronized boolean take(double count) {
    long now = clock.getAsLong();
    tokens = Math.min(capacity, tokens + (now - filledNanos) / NANOS_PER_SECOND * perSecond);
    filledNanos = now;
    if (count > tokens) {
      return false;
    }
    tokens -= count;
    return true;
  }

  /** Returns tokens that were taken. */
  synchronized void refund(double count) {
    tokens = Math.min(capacity, tokens + count);
  }
}
