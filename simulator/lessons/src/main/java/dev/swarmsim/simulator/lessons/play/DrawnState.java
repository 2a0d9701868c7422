package dev.swarmsim.simulator.lessons.play;

import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.report.DiagramRecorder;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What the page draws at any time, read back from the rows of a recording. */
final class DrawnState {
  private static final Set<String> KINDS =
      Set.of(
          "machine",
          "member",
          "raft",
          "containers",
          "node",
          "service",
          "task",
          "visits",
          "quorum",
          "route");

  /** The values of each kind and key, by microsecond. A removal is an empty value. */
  private final Map<String, Map<String, NavigableMap<Long, Optional<Object>>>> tracks =
      new TreeMap<>();

  private long lastRow;

  /** Reads the rows that are new. */
  void update(DiagramRecorder recorder) {
    var part = (Map<?, ?>) Json.parse(Json.compact(recorder.after(lastRow).build()));
    lastRow = number(part.get("last"));
    for (Object item : (List<?>) part.get("rows")) {
      var row = (List<?>) item;
      if (KINDS.contains((String) row.get(1))) {
        tracks
            .computeIfAbsent((String) row.get(1), _ -> new TreeMap<>())
            .computeIfAbsent((String) row.get(2), _ -> new TreeMap<>())
            .put(number(row.get(0)), Optional.ofNullable(row.get(3)));
      }
    }
  }

  /** Returns the values of a kind by their keys. */
  SortedMap<String, Object> all(String kind, long micros) {
    var values = new TreeMap<String, Object>();
    tracks
        .getOrDefault(kind, Map.of())
        .forEach((key, track) ->
            Optional.ofNullable(track.floorEntry(micros))
                .flatMap(Map.Entry::getValue)
                .ifPresent(value -> values.put(key, value)));
    return values;
  }

  /** Returns the values of a kind that are objects. */
  Stream<Map<?, ?>> objects(String kind, long micros) {
    return all(kind, micros).values().stream().map(value -> (Map<?, ?>) value);
  }

  static long number(Object value) {
    return ((Number) value).longValue();
  }
}
