package dev.swarmsim.simulator.engine.json;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Applies Go's meaning of null to a request body: a null field of a struct is unset, and a null
 * entry of a map is the zero value. Some clients, such as docker-java, send every unset field as
 * null.
 */
public final class JsonNulls {
  private JsonNulls() {}

  /** Returns a copy of a tree whose objects have no null values. */
  public static Object resolve(Object tree) {
    return resolveField("", tree);
  }

  private static Object resolveField(String name, Object value) {
    return switch (value) {
      case Map<?, ?> object -> resolveObject(object, zeroEntry(name));
      case List<?> list -> list.stream().map(JsonNulls::resolve).toList();
      case null, default -> value;
    };
  }

  private static Map<String, Object> resolveObject(Map<?, ?> object, Optional<Object> zeroEntry) {
    var resolved = new LinkedHashMap<String, Object>();
    object.forEach((key, value) -> {
      String name = key.toString();
      if (value == null) {
        zeroEntry.ifPresent(zero -> resolved.put(name, zero));
      } else {
        // The keys of a map are user data, not field names.
        resolved.put(name, resolveField(zeroEntry.isPresent() ? "" : name, value));
      }
    });
    return resolved;
  }

  /** Returns the zero value of a map field's entries; empty if the field is a struct. */
  private static Optional<Object> zeroEntry(String field) {
    return switch (field.toLowerCase(Locale.ROOT)) {
      case "annotations",
          "auxiliaryaddresses",
          "config",
          "driveropts",
          "labels",
          "options",
          "storageopt",
          "sysctls",
          "tmpfs" ->
          Optional.of("");
      case "endpointsconfig", "exposedports", "volumes" -> Optional.of(Map.of());
      case "portbindings" -> Optional.of(List.of());
      default -> Optional.empty();
    };
  }
}
