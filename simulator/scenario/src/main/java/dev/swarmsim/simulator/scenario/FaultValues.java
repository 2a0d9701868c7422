package dev.swarmsim.simulator.scenario;

import java.util.LinkedHashMap;
import java.util.Map;

/** Immutable values of one fault, by key. */
public final class FaultValues {
  public static final FaultValues EMPTY = new FaultValues(Map.of());

  private final Map<FaultKey<?>, Object> values;

  private FaultValues(Map<FaultKey<?>, Object> values) {
    this.values = values;
  }

  <T> FaultValues with(FaultKey<T> key, T value) {
    var copy = new LinkedHashMap<>(values);
    copy.put(key, value);
    return new FaultValues(copy);
  }

  public boolean has(FaultKey<?> key) {
    return values.containsKey(key);
  }

  @SuppressWarnings("unchecked") // with() stores only a T under a FaultKey<T>.
  <T> T get(FaultKey<T> key) {
    if (!has(key)) {
      throw new IllegalStateException("the fault's row does not bind the key " + key.name());
    }
    return (T) values.get(key);
  }
}
