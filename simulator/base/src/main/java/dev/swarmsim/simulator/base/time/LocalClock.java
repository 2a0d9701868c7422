package dev.swarmsim.simulator.base.time;

import java.util.Map;
import java.util.TreeMap;

/**
 * One machine's two clocks. The monotonic clock drives timers, as in Go; the wall clock supplies
 * dates. Both drift at the same rate, but only the wall clock jumps.
 *
 * <p>Without drift or jumps both equal virtual time, so exact clocks do not affect the trace hash.
 */
public final class LocalClock {
  private static final long MILLION = 1_000_000;

  private final EventQueue queue;

  /** The offset accumulated at each earlier drift rate. */
  private final Map<Long, Long> drifted = new TreeMap<>();

  private long virtualBase;
  private long localBase;
  private long ppm;
  private long jumpedNanos;
  private long skippedNanos;

  /** Creates an exact clock. */
  public LocalClock(EventQueue queue) {
    this.queue = queue;
  }

  /** Returns the monotonic time, in nanoseconds. */
  public long nowNanos() {
    return untouched() ? queue.nowNanos() : localAt(queue.nowNanos());
  }

  /** Returns the monotonic time without the quiet time that was skipped, for routine timers. */
  public long routineNanos() {
    return nowNanos() - skippedNanos;
  }

  /** Like {@link #virtualAt}, for a time of {@link #routineNanos}. */
  public long virtualAtRoutine(long nanos) {
    return nanos == Long.MAX_VALUE ? nanos : virtualAt(nanos + skippedNanos);
  }

  /** Records that quiet time was skipped, in nanoseconds on this clock. */
  public void skipped(long nanos) {
    skippedNanos += nanos;
  }

  /** Returns the date, in nanoseconds since {@link VirtualClock#EPOCH}; it can be negative. */
  public long wallNanos() {
    return nowNanos() + jumpedNanos;
  }

  /** Returns whether the wall clock has reached a time; see {@link ChangeCounter#hasCome}. */
  public boolean hasWallTimeCome(long wallNanos) {
    return hasCome(wallNanos - jumpedNanos);
  }

  /** Returns whether the monotonic clock has reached a time; see {@link ChangeCounter#hasCome}. */
  public boolean hasCome(long localNanos) {
    long remainingNanos = localNanos - nowNanos();
    if (remainingNanos <= 0) {
      return true;
    }
    // An early expiry does no harm. The exact time would overflow for a clock that nearly stands.
    long maxSpeed = ppm == 0 ? 1 : 2 + ppm / MILLION;
    queue.changes().expireAt(queue.nowNanos() + remainingNanos / maxSpeed);
    return false;
  }

  /** Returns wall-clock time minus virtual time, in nanoseconds. */
  public long offsetNanos() {
    return wallNanos() - queue.nowNanos();
  }

  /** Returns the drift in parts per million; negative for slow. */
  public long driftPpm() {
    return ppm;
  }

  /**
   * Returns the total offset accumulated at one drift rate, in nanoseconds; negative for behind.
   *
   * @param millionths the rate, as passed to {@link #drift}
   */
  public long driftedNanos(long millionths) {
    long before = drifted.getOrDefault(millionths, 0L);
    return millionths == ppm ? before + driftAt(queue.nowNanos()) : before;
  }

  /** Sets the drift from now on, in parts per million. */
  public void drift(long millionths) {
    if (millionths <= -MILLION) {
      throw new IllegalArgumentException(
          "drift must be above -1000000 ppm, not " + millionths + " ppm");
    }
    rebase();
    ppm = millionths;
    queue.changes().report(WorldPart.MACHINES);
  }

  /** Steps the wall clock forward, or back for a negative value. */
  public void jump(long byNanos) {
    jumpedNanos += byNanos;
    queue.changes().report(WorldPart.MACHINES);
  }

  /** Returns the earliest virtual time at which the monotonic clock shows at least this time. */
  public long virtualAt(long localNanos) {
    if (localNanos == Long.MAX_VALUE || untouched()) {
      return localNanos;
    }
    long ahead = localNanos - localBase;
    if (ahead <= 0) {
      return queue.nowNanos();
    }
    long virtual = virtualBase + ahead - scaled(ahead, ppm, MILLION + ppm);
    while (localAt(virtual) >= localNanos && virtual > virtualBase) {
      virtual--;
    }
    while (localAt(virtual) < localNanos) {
      virtual++;
    }
    return virtual;
  }

  private boolean untouched() {
    return ppm == 0 && virtualBase == localBase;
  }

  private long localAt(long virtualNanos) {
    long passed = virtualNanos - virtualBase;
    return passed <= 0 ? localBase : localBase + passed + driftAt(virtualNanos);
  }

  /** Returns the drift accumulated since the base. */
  private long driftAt(long virtualNanos) {
    return scaled(Math.max(0, virtualNanos - virtualBase), ppm, MILLION);
  }

  /** Returns {@code nanos * numerator / denominator} without overflow for realistic times. */
  private static long scaled(long nanos, long numerator, long denominator) {
    return nanos / denominator * numerator + nanos % denominator * numerator / denominator;
  }

  private void rebase() {
    long now = queue.nowNanos();
    if (now > virtualBase) {
      drifted.merge(ppm, driftAt(now), Long::sum);
      localBase = localAt(now);
      virtualBase = now;
    }
  }
}
