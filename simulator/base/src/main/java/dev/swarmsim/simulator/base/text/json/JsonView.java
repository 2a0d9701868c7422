package dev.swarmsim.simulator.base.text.json;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Typed access to a JSON object whose types are known to be right. A missing field is zero. */
public record JsonView(Map<?, ?> fields) {
  /** Wraps an object; anything else is like an empty one. */
  public static JsonView of(Object json) {
    return new JsonView(json instanceof Map<?, ?> object ? object : Map.of());
  }

  /** Returns whether a field is present and not null. */
  public boolean has(String name) {
    return fields.get(name) != null;
  }

  public String text(String name) {
    return fields.get(name) instanceof String text ? text : "";
  }

  public long number(String name) {
    return fields.get(name) instanceof Number number ? number.longValue() : 0;
  }

  public boolean flag(String name) {
    return fields.get(name) instanceof Boolean flag && flag;
  }

  public List<String> texts(String name) {
    return fields.get(name) instanceof List<?> items
        ? items.stream().map(String::valueOf).toList()
        : List.of();
  }

  public JsonView object(String name) {
    return of(fields.get(name));
  }

  public List<JsonView> objects(String name) {
    return fields.get(name) instanceof List<?> items
        ? items.stream().map(JsonView::of).toList()
        : List.of();
  }

  /** Returns a map of strings, or the keys of any other object, sorted by key. */
  public SortedMap<String, String> map(String name) {
    if (!(fields.get(name) instanceof Map<?, ?> object)) {
      return Collections.emptySortedMap();
    }
    var map = new TreeMap<String, String>();
    object.forEach((key, value) -> map.put(key.toString(), value instanceof String s ? s : ""));
    return Collections.unmodifiableSortedMap(map);
  }

  /** Returns a modifiable copy of the fields, in their order. */
  public Map<String, Object> copy() {
    var copy = new LinkedHashMap<String, Object>();
    fields.forEach((key, value) -> copy.put(key.toString(), value));
    return copy;
  }
}
