package dev.swarmsim.simulator.runner.meter;

import java.util.function.Function;

/**
 * A time in which a value holds, such as a running replica or a level, in virtual nanoseconds.
 *
 * @param fromNanos {@code Long.MIN_VALUE} if it began before the measurement
 * @param toNanos {@code Long.MAX_VALUE} if it still lasts
 */
public record Period<V>(V value, long fromNanos, long toNanos) {
  /** Creates a period that still lasts. */
  public Period(V value, long fromNanos) {
    this(value, fromNanos, Long.MAX_VALUE);
  }

  /** Returns a period without a beginning and an end. */
  public static <V> Period<V> throughout(V value) {
    return new Period<>(value, Long.MIN_VALUE);
  }

  public boolean heldAtStart() {
    return fromNanos == Long.MIN_VALUE;
  }

  public boolean lasts() {
    return toNanos == Long.MAX_VALUE;
  }

  /** Returns the length of a period that has a beginning and an end. */
  public long nanos() {
    return toNanos - fromNanos;
  }

  /** Returns this period with another end, which is no earlier than its beginning. */
  public Period<V> until(long nanos) {
    return new Period<>(value, fromNanos, Math.max(fromNanos, nanos));
  }

  public boolean overlaps(Period<?> other) {
    return fromNanos < other.toNanos && other.fromNanos < toNanos;
  }

  /** Returns the same time with another view of the value. */
  public <R> Period<R> map(Function<V, R> view) {
    return new Period<>(view.apply(value), fromNanos, toNanos);
  }
}
