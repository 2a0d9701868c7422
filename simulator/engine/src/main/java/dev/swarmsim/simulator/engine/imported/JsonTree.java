package dev.swarmsim.simulator.engine.imported;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Lenient access to parsed JSON: a missing or mistyped value reads as empty. */
public record JsonTree(Object value) {
  /** Returns the value below these keys. */
  public JsonTree at(String... keys) {
    Object found = value;
    for (String key : keys) {
      found = found instanceof Map<?, ?> map ? map.get(key) : null;
    }
    return new JsonTree(found);
  }

  public boolean has(String... keys) {
    return at(keys).value != null;
  }

  public String text(String... keys) {
    return at(keys).value instanceof String text ? text : "";
  }

  public long number(String... keys) {
    return at(keys).value instanceof Long number ? number : 0;
  }

  public boolean flag(String... keys) {
    return at(keys).value instanceof Boolean flag && flag;
  }

  public List<JsonTree> items(String... keys) {
    return at(keys).value instanceof List<?> list
        ? list.stream().map(JsonTree::new).toList()
        : List.of();
  }

  /** Returns a mutable copy of an object's fields. */
  public Map<String, Object> fields() {
    var fields = new LinkedHashMap<String, Object>();
    if (value instanceof Map<?, ?> map) {
      map.forEach((key, field) -> fields.put(key.toString(), field));
    }
    return fields;
  }
}
