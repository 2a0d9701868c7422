package dev.swarmsim.simulator.rehearsal;

import java.util.function.Function;

/**
 * A time in which a task or pod was running, in virtual nanoseconds.
 *
 * @param fromNanos {@code Long.MIN_VALUE} if it ran at the start of the watch
 * @param untilNanos {@code Long.MAX_VALUE} if it still runs
 */
public record Lifetime<T>(T replica, long fromNanos, long untilNanos) {
  /** Returns that of a replica that has run all the time. */
  public static <T> Lifetime<T> throughout(T replica) {
    return new Lifetime<>(replica, Long.MIN_VALUE, Long.MAX_VALUE);
  }

  public boolean ranAtStart() {
    return fromNanos == Long.MIN_VALUE;
  }

  public boolean overlaps(Lifetime<?> other) {
    return fromNanos < other.untilNanos && other.fromNanos < untilNanos;
  }

  /** Returns the same time with another view of the replica. */
  public <R> Lifetime<R> map(Function<T, R> view) {
    return new Lifetime<>(view.apply(replica), fromNanos, untilNanos);
  }
}
