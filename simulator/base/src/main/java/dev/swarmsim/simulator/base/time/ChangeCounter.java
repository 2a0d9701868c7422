package dev.swarmsim.simulator.base.time;

import java.util.Set;
import java.util.function.Supplier;

/**
 * Counts the changes of a world, so that an observer computes a value again only after a change.
 *
 * <p>A stale value would be a false pass, so all state that such a value reads follows two rules:
 *
 * <ul>
 *   <li>The class that owns the state calls {@link #report} when it has changed it.
 *   <li>Code whose result changes with time alone calls {@link #hasCome} or {@link #expireAt}.
 * </ul>
 *
 * <p>A needless report only costs time. Nothing here schedules an event, so it changes no trace.
 */
@SuppressWarnings("EnumOrdinal") // The counts are never stored.
public final class ChangeCounter {

  private final EventQueue queue;

  /** The counter of the whole world, which may be this one. */
  private final ChangeCounter world;

  private final long[] counts = new long[WorldPart.values().length];

  /** Expiry time of the value that is being computed; meaningless between computations. */
  private long expiryNanos;

  ChangeCounter(EventQueue queue) {
    this.queue = queue;
    this.world = this;
  }

  private ChangeCounter(ChangeCounter world) {
    this.queue = world.queue;
    this.world = world;
  }

  /**
   * Returns a new counter for one machine. Its reports count for the world too, but its cached
   * values stay valid when the {@link WorldPart#CONTAINERS} of another machine change.
   */
  public ChangeCounter ofMachine() {
    return new ChangeCounter(world);
  }

  /** Reports that a part may have changed. */
  public void report(WorldPart part) {
    counts[part.ordinal()]++;
    if (!world.equals(this)) {
      world.counts[part.ordinal()]++;
    }
  }

  /** Returns a number that each report increases. */
  long reports() {
    long sum = 0;
    for (long count : counts) {
      sum += count;
    }
    return sum;
  }

  /** Lets the value that is being computed, if there is one, expire at a virtual time. */
  public void expireAt(long timeNanos) {
    world.expiryNanos = Math.min(world.expiryNanos, timeNanos);
  }

  /**
   * Returns whether a virtual time has come. If not, the value that is being computed expires at
   * that time.
   */
  public boolean hasCome(long timeNanos) {
    if (queue.nowNanos() >= timeNanos) {
      return true;
    }
    expireAt(timeNanos);
    return false;
  }

  /** Runs an action, and returns when the first of the values that it has read expires. */
  long expiryOf(Runnable reading) {
    world.expiryNanos = Long.MAX_VALUE;
    reading.run();
    return world.expiryNanos;
  }

  /**
   * Returns a cached value that is computed on its first use, and again after a change or its
   * expiry.
   *
   * @param parts all parts that the computation reads, also through other cached values
   */
  public <T> Supplier<T> keep(Set<WorldPart> parts, Supplier<T> computation) {
    return new Kept<>(parts, computation);
  }

  /** Like {@link #keep}, for an action that has no effect if it is repeated without a change. */
  public Runnable ifChanged(Set<WorldPart> parts, Runnable action) {
    Supplier<Boolean> done =
        keep(
            parts,
            () -> {
              action.run();
              return true;
            });
    return () -> {
      var _ = done.get();
    };
  }

  private final class Kept<T> implements Supplier<T> {

    private final WorldPart[] parts;
    private final Supplier<T> computation;

    private T value;
    private long countAtComputation = -1;
    private long ownExpiryNanos;

    Kept(Set<WorldPart> parts, Supplier<T> computation) {
      this.parts = parts.toArray(new WorldPart[0]);
      this.computation = computation;
    }

    @Override
    public T get() {
      long count = 0;
      for (WorldPart part : parts) {
        count += (part == WorldPart.CONTAINERS ? counts : world.counts)[part.ordinal()];
      }
      if (count != countAtComputation || queue.nowNanos() >= ownExpiryNanos) {
        compute();
        countAtComputation = count;
      }
      // A value that is computed from this one expires with it.
      expireAt(ownExpiryNanos);
      return value;
    }

    private void compute() {
      long outerExpiryNanos = world.expiryNanos;
      world.expiryNanos = Long.MAX_VALUE;
      try {
        value = computation.get();
        ownExpiryNanos = world.expiryNanos;
      } finally {
        expireAt(outerExpiryNanos);
      }
    }
  }
}
