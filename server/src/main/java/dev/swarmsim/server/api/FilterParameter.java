package dev.swarmsim.server.api;

import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.engine.dockerd.Filters;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Parses the {@code filters} parameter in both of its forms: {@code {"name":["a"]}} and {@code
 * {"name":{"a":true}}}.
 */
final class FilterParameter {
  private FilterParameter() {}

  static Filters parse(String text) {
    if (text.isEmpty() || text.equals("null")) {
      return Filters.NONE;
    }
    try {
      if (!(Json.parse(text) instanceof Map<?, ?> object)) {
        throw malformed();
      }
      var filters = new TreeMap<String, List<String>>();
      object.forEach((key, values) -> filters.put(String.valueOf(key), values(values)));
      return new Filters(filters);
    } catch (JsonException notJson) {
      throw malformed();
    }
  }

  private static List<String> values(Object json) {
    return switch (json) {
      case List<?> list -> list.stream().map(item -> Objects.toString(item, "")).toList();
      case Map<?, ?> map ->
          map.keySet().stream()
              .filter(value -> Boolean.TRUE.equals(map.get(value)))
              .map(String::valueOf)
              .toList();
      case null -> List.of();
      default -> throw malformed();
    };
  }

  private static ApiException malformed() {
    return new ApiException(400, "invalid filter");
  }
}
