package dev.swarmsim.simulator.runner.meter;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Turns readings of what holds now into {@link Period}s. It keeps only those that last; its owner
 * stores or adds up the ended ones.
 */
public final class PeriodLog<V> {
  private final Function<V, ?> key;
  private final Consumer<Period<V>> ended;
  private Map<Object, Period<V>> lasting = new LinkedHashMap<>();

  /**
   * @param key values with equal keys continue one period, which has the latest of them
   * @param ended receives each period at its end
   */
  public PeriodLog(Function<V, ?> key, Consumer<Period<V>> ended) {
    this.key = key;
    this.ended = ended;
  }

  /** Creates a log in which each distinct value has its own period. */
  public PeriodLog(Consumer<Period<V>> ended) {
    this(value -> value, ended);
  }

  /** Records all values that hold now, and ends the periods of the others. */
  public void setAll(Collection<V> values, long nowNanos) {
    var next = new LinkedHashMap<Object, Period<V>>();
    values.forEach(value -> next.put(key.apply(value), continued(value, nowNanos)));
    lasting.keySet().removeAll(next.keySet());
    lasting.values().forEach(period -> ended.accept(period.until(nowNanos)));
    lasting = next;
  }

  /** Records whether one value holds now, and returns whether its period has begun or ended. */
  public boolean set(V value, boolean holds, long nowNanos) {
    if (holds) {
      return lasting.put(key.apply(value), continued(value, nowNanos)) == null;
    }
    Period<V> period = lasting.remove(key.apply(value));
    if (period != null) {
      ended.accept(period.until(nowNanos));
    }
    return period != null;
  }

  private Period<V> continued(V value, long nowNanos) {
    return new Period<>(value, find(value).map(Period::fromNanos).orElse(nowNanos));
  }

  /** Returns the lasting period that a value would continue. */
  public Optional<Period<V>> find(V value) {
    return Optional.ofNullable(lasting.get(key.apply(value)));
  }

  /**
   * Returns the lasting periods: those of the last {@link #setAll} in its order, then later ones.
   */
  public List<Period<V>> lasting() {
    return List.copyOf(lasting.values());
  }

  /** Returns the number of lasting periods. */
  public int size() {
    return lasting.size();
  }
}
