package dev.swarmsim.simulator.docker.stackfile;

import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Mapping;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Scalar;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Sequence;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Removes fields with Go's zero value, which docker cannot distinguish from missing ones, and
 * converts the values of string maps to strings.
 */
final class ZeroValues {
  /** Fields that are pointers in docker's structs, so that zero differs from unset. */
  private static final Set<String> POINTERS =
      Set.of("replicas", "parallelism", "max_attempts", "retries", "init", "mode");

  /** Nested structs that are not pointers. */
  private static final Set<String> EMBEDDED =
      Set.of("deploy", "resources", "placement", "ipam", "build", "credential_spec");

  /** Lists and maps of which an empty one gives another service spec than none. */
  private static final List<String> KEPT_EMPTY =
      List.of("services.*.dns", "services.*.dns_search", "volumes.*.driver_opts");

  private ZeroValues() {}

  /** Returns whether a value is empty, and was kept only because docker tells it from none. */
  static boolean isKeptEmpty(ComposeValue value, KeyPath path) {
    return !(value instanceof Scalar)
        && isZero(value, path)
        && KEPT_EMPTY.stream().anyMatch(path::matches);
  }

  static Mapping drop(Mapping mapping, KeyPath path) {
    Map<String, ComposeValue> kept = new LinkedHashMap<>();
    for (var entry : mapping.entries().entrySet()) {
      KeyPath child = path.child(entry.getKey());
      ComposeValue value =
          path.isStringMap() ? string(entry.getValue(), path) : value(entry.getValue(), child);
      if (!path.isStruct() || !isZero(value, child) || isKeptEmpty(value, child)) {
        kept.put(entry.getKey(), value);
      }
    }
    return new Mapping(kept, mapping.place());
  }

  private static ComposeValue string(ComposeValue value, KeyPath map) {
    boolean unsetVariable = ComposeValue.isNull(value) && map.last().equals("environment");
    return unsetVariable ? value : Scalar.string(ComposeValue.text(value), value.place());
  }

  private static ComposeValue value(ComposeValue value, KeyPath path) {
    return switch (value) {
      case Scalar scalar -> scalar;
      case Mapping mapping -> drop(mapping, path);
      case Sequence list ->
          new Sequence(
              list.items().stream().map(item -> value(item, path.item())).toList(), list.place());
    };
  }

  private static boolean isZero(ComposeValue value, KeyPath path) {
    return switch (value) {
      case Sequence list -> list.items().isEmpty();
      case Mapping mapping ->
          mapping.entries().isEmpty() && (!path.isStruct() || EMBEDDED.contains(path.last()));
      case Scalar scalar when scalar.type() == ComposeValue.Type.STRING -> scalar.text().isEmpty();
      case Scalar scalar ->
          !POINTERS.contains(path.last()) && List.of("", "0", "false").contains(scalar.text());
    };
  }
}
