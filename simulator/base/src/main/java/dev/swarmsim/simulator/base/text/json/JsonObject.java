package dev.swarmsim.simulator.base.text.json;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/** Builds a JSON object with keys in insertion order. */
public final class JsonObject {
  private final Map<String, Object> fields = new LinkedHashMap<>();

  /** Adds a field, even if its value is empty. */
  public JsonObject put(String key, Object value) {
    fields.put(key, value);
    return this;
  }

  /** Adds a field unless it is empty, 0, false or null, like Go's {@code omitempty}. */
  public JsonObject putIfAny(String key, Object value) {
    boolean empty =
        switch (value) {
          case null -> true;
          case String text -> text.isEmpty();
          case Number number -> number.doubleValue() == 0;
          case Boolean flag -> !flag;
          case Collection<?> items -> items.isEmpty();
          case Map<?, ?> map -> map.isEmpty();
          default -> false;
        };
    return empty ? this : put(key, value);
  }

  /** Returns the fields. */
  public Map<String, Object> build() {
    return fields;
  }
}
