package dev.swarmsim.simulator.report;

import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.run.diagram.DiagramRows;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The state rows of a recording at one time, for a picture that is drawn without the page's model.
 */
final class RecordedState {
  private static final Set<String> KINDS =
      Set.of(
          "orchestrator",
          "names",
          "machine",
          "cut",
          "raft",
          "member",
          "quorum",
          "node",
          "service",
          "task",
          "containers",
          "workload",
          "visits");

  private final Map<String, Map<String, Object>> values = new HashMap<>();

  /**
   * Each pair of service and image in order of first use, which gives it its colour on the page.
   */
  private final Map<List<Object>, Integer> versions = new HashMap<>();

  private final Map<Object, Integer> firstVersions = new HashMap<>();

  RecordedState(DiagramRows rows, long micros) {
    rows.read(KINDS, micros)
        .forEach(row -> add((String) row.get(1), (String) row.get(2), row.get(3)));
  }

  private void add(String kind, String key, Object value) {
    if (value == null) {
      all(kind).remove(key);
    } else {
      all(kind).put(key, value);
    }
    if (kind.equals("service") && value instanceof Map<?, ?> service) {
      int version =
          versions.computeIfAbsent(
              List.of(service.get("name"), service.get("image")), _ -> versions.size());
      firstVersions.putIfAbsent(service.get("name"), version);
    }
  }

  /** Returns the values of a kind by their keys. */
  Map<String, Object> all(String kind) {
    return values.computeIfAbsent(kind, _ -> new TreeMap<>(NaturalOrder.INSTANCE));
  }

  /** Returns a value that is an object; an empty one if there is no row. */
  Map<?, ?> object(String kind, String key) {
    return all(kind).get(key) instanceof Map<?, ?> fields ? fields : Map.of();
  }

  List<String> names(String kind, String key) {
    return names(all(kind).get(key));
  }

  static List<String> names(Object value) {
    return value instanceof List<?> list ? list.stream().map(String::valueOf).toList() : List.of();
  }

  /** Returns the number of a service's colour. */
  int colour(String service) {
    return firstVersions.getOrDefault(service, 0);
  }
}
