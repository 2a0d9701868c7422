package dev.swarmsim.simulator.engine.imported.source;

import dev.swarmsim.simulator.engine.imported.ImportSummary;
import dev.swarmsim.simulator.engine.imported.JsonTree;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** Tolerates and reports what newer Engines send and the model lacks. */
final class NewerFields {
  private static final String ZERO_TIME = "0001-01-01T00:00:00Z";
  private static final Set<String> MOUNT_TYPES =
      Set.of("", "bind", "volume", "tmpfs", "npipe", "cluster");

  private final SortedSet<String> dropped = new TreeSet<>();

  /** Returns a copy without Go's zero time and without mounts of unknown types. */
  Object readable(Object value) {
    if (value instanceof List<?> list) {
      return list.stream().map(this::readable).toList();
    }
    if (!(value instanceof Map<?, ?>)) {
      return ZERO_TIME.equals(value) ? null : value;
    }
    var tree = new JsonTree(value);
    Map<String, Object> fields = tree.fields();
    if (fields.get("Mounts") instanceof List<?>) {
      fields.put(
          "Mounts",
          tree.items("Mounts").stream().filter(this::isKnownMount).map(JsonTree::value).toList());
    }
    fields.replaceAll((_, field) -> readable(field));
    return fields;
  }

  private boolean isKnownMount(JsonTree mount) {
    boolean known = MOUNT_TYPES.contains(mount.text("Type").toLowerCase(Locale.ROOT));
    if (!known) {
      dropped.add("mounts of type " + mount.text("Type"));
    }
    return known;
  }

  /** Records the fields that have a value in {@code given} and are missing in {@code kept}. */
  void compare(JsonTree given, JsonTree kept) {
    given
        .fields()
        .forEach((key, value) -> {
          if (kept.has(key)) {
            compare(given.at(key), kept.at(key));
          } else if (!isEmpty(value) && !key.equals("Networks")) {
            dropped.add(key);
          }
        });
    List<JsonTree> before = given.items();
    List<JsonTree> after = kept.items();
    for (int i = 0; i < Math.min(before.size(), after.size()); i++) {
      compare(before.get(i), after.get(i));
    }
  }

  private static boolean isEmpty(Object value) {
    return switch (value) {
      case null -> true;
      case Map<?, ?> map -> map.values().stream().allMatch(NewerFields::isEmpty);
      default -> List.<Object>of("", 0L, false, List.of()).contains(value);
    };
  }

  Optional<String> note() {
    return dropped.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "left out: service settings that swarmsim does not model: "
                + ImportSummary.names(dropped));
  }
}
