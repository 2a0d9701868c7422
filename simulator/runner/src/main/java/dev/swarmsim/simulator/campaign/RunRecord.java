package dev.swarmsim.simulator.campaign;

import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.run.Failure;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * Result of one run of a campaign, stored as one JSON line.
 *
 * @param scenario the scenario's name
 * @param seed the seed of all random streams
 * @param verdict how it ended
 * @param failure the first failure; empty if the run held
 * @param traceHash hash over every event; empty if the simulation itself failed
 * @param virtualNanos duration in virtual nanoseconds
 * @param events how many events happened
 * @param wallNanos how long it took, in real nanoseconds; two runs if it was repeated
 * @param repeated whether it was run twice to check determinism
 * @param marks how often each coverage mark was reached
 */
public record RunRecord(
    String scenario,
    long seed,
    Verdict verdict,
    Optional<Failure> failure,
    String traceHash,
    long virtualNanos,
    long events,
    long wallNanos,
    boolean repeated,
    SortedMap<String, Long> marks) {

  /** Possible outcomes of a run. */
  public enum Verdict {
    /** All the expectations that it has tested held. */
    HELD,
    /** An expectation failed. */
    BROKEN,
    /** No expectation failed, but a fact could not be known, or a search exhausted its budget. */
    UNKNOWN,
    /** A second run with the same seed diverged. */
    NOT_DETERMINISTIC,
    /** The simulation itself failed: a bug in swarmsim. */
    ERROR;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static Verdict of(String word) {
      return valueOf(word.toUpperCase(Locale.ROOT).replace('-', '_'));
    }
  }

  public RunRecord {
    marks = Collections.unmodifiableSortedMap(new TreeMap<>(marks));
  }

  /** Returns the key by which failures are grouped, besides their reason. */
  public String signature() {
    return failure.map(Failure::signature).orElse(verdict.toString());
  }

  /** Returns one JSON line without a line feed. */
  public String toJson() {
    return Json.compact(fields().build());
  }

  JsonObject fields() {
    var json =
        new JsonObject()
            .put("scenario", scenario)
            .put("seed", Long.toString(seed))
            .put("verdict", verdict.toString());
    failure.ifPresent(broken ->
        json.put("check", broken.check())
            .put("timeNanos", broken.timeNanos())
            .put("text", broken.text())
            .put("signature", broken.signature()));
    return json.put("traceHash", traceHash)
        .put("virtualNanos", virtualNanos)
        .put("events", events)
        .put("wallNanos", wallNanos)
        .put("repeated", repeated)
        .put("marks", new TreeMap<String, Object>(marks));
  }

  /**
   * Parses a line.
   *
   * @return empty if it is not a complete record
   */
  public static Optional<RunRecord> ofJson(String line) {
    return parse(line, (run, _) -> run);
  }

  static <T> Optional<T> parse(String line, BiFunction<RunRecord, Map<?, ?>, T> withFields) {
    try {
      return Json.parse(line) instanceof Map<?, ?> map && map.containsKey("marks")
          ? Optional.of(withFields.apply(ofMap(map), map))
          : Optional.empty();
    } catch (JsonException | IllegalArgumentException | ClassCastException incomplete) {
      return Optional.empty();
    }
  }

  private static RunRecord ofMap(Map<?, ?> map) {
    var marks = new TreeMap<String, Long>();
    ((Map<?, ?>) map.get("marks")).forEach((name, count) -> marks.put((String) name, (Long) count));
    Optional<Failure> failure =
        Optional.ofNullable((String) map.get("check"))
            .map(check ->
                new Failure(
                    check, number(map, "timeNanos"), text(map, "text"), text(map, "signature")));
    return new RunRecord(
        text(map, "scenario"),
        Long.parseLong(text(map, "seed")),
        Verdict.of(text(map, "verdict")),
        failure,
        text(map, "traceHash"),
        number(map, "virtualNanos"),
        number(map, "events"),
        number(map, "wallNanos"),
        Boolean.TRUE.equals(map.get("repeated")),
        marks);
  }

  static String text(Map<?, ?> map, String key) {
    return map.get(key) instanceof String text ? text : "";
  }

  private static long number(Map<?, ?> map, String key) {
    return map.get(key) instanceof Long number ? number : 0;
  }
}
