package dev.swarmsim.simulator.campaign;

import dev.swarmsim.simulator.base.stored.Build;
import dev.swarmsim.simulator.base.stored.Checksum;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Header of a results file. It is the first line, and is repeated wherever the campaign is resumed
 * by another build or with other seeds.
 *
 * @param build the build that produced the following results
 * @param scenarios the scenarios, by name
 * @param plan the seeds and the shard; empty in files of older builds
 */
public record LogHeader(
    Build build, NavigableMap<String, Source> scenarios, Optional<ShardPlan> plan) {
  private static final long SCHEMA_VERSION = 2;

  /** Result of comparing two scenarios with the same name. */
  private enum Comparison {
    SAME,
    OTHER,
    /** One of them comes from a build that stored too little to compare. */
    UNKNOWN
  }

  /**
   * A scenario of the campaign.
   *
   * @param file its path as given on the command line
   * @param hash hash of its serialized text, which may differ between builds
   * @param sometimes the marks and conditions that at least one run must reach
   * @param text its text, for comparison by later builds; empty if it has secrets, and in files of
   *     older builds
   */
  public record Source(String file, String hash, List<String> sometimes, Optional<String> text) {
    public Source {
      sometimes = List.copyOf(sometimes);
    }

    /** Describes a scenario that was read from a file. */
    public static Source of(String file, ScenarioSpec scenario) {
      String text = ScenarioWriter.write(scenario);
      return new Source(
          file,
          hash(text),
          scenario.expect().sometimes().stream().map(Expectations.Sometimes::name).toList(),
          Optional.of(text));
    }

    private static String hash(String text) {
      return Integer.toHexString(text.hashCode());
    }

    private Comparison compare(Source other) {
      if (file.equals(other.file) && DefaultCampaign.NAMES.contains(file)) {
        // A built-in campaign changes with the version, and results of all versions count.
        return Comparison.SAME;
      }
      if (text.isPresent() && other.text.isPresent()) {
        return text.equals(other.text) ? Comparison.SAME : compare(text.get(), other.text.get());
      }
      if (hash.equals(other.hash)) {
        return Comparison.SAME;
      }
      return text.equals(other.text) ? Comparison.OTHER : Comparison.UNKNOWN;
    }

    /** Compares two texts after normalizing both with this build's reader and writer. */
    private static Comparison compare(String one, String other) {
      try {
        return rewritten(one).equals(rewritten(other)) ? Comparison.SAME : Comparison.OTHER;
      } catch (ScenarioException unreadable) {
        return Comparison.UNKNOWN;
      }
    }

    private static String rewritten(String text) throws ScenarioException {
      return ScenarioWriter.write(
          ScenarioRunner.reader().ofChoicesMade().read("stored scenario", text));
    }

    private Map<String, Object> json() {
      var json = new JsonObject().put("file", file).put("hash", hash).put("sometimes", sometimes);
      text.ifPresent(written -> json.put("text", written));
      return json.build();
    }

    private static Source ofJson(Map<?, ?> map) {
      return new Source(
          (String) map.get("file"),
          (String) map.get("hash"),
          ((List<?>) map.get("sometimes")).stream().map(String.class::cast).toList(),
          Optional.ofNullable((String) map.get("text")));
    }
  }

  public LogHeader {
    scenarios = Collections.unmodifiableNavigableMap(new TreeMap<>(scenarios));
  }

  /** Creates a header without a plan. */
  public LogHeader(Build build, NavigableMap<String, Source> scenarios) {
    this(build, scenarios, Optional.empty());
  }

  /**
   * Checks that a campaign can resume from these results.
   *
   * @param now header of the resuming campaign
   * @param sameScenarios whether to treat scenarios that cannot be compared as equal
   * @throws IOException if the scenarios differ
   */
  void checkResumedBy(LogHeader now, boolean sameScenarios) throws IOException {
    if (!scenarios.keySet().equals(now.scenarios.keySet())) {
      throw new IOException("its results belong to different scenarios; choose another directory");
    }
    for (String name : scenarios.keySet()) {
      switch (scenarios.get(name).compare(now.scenarios.get(name))) {
        case SAME -> {}
        case OTHER ->
            throw new IOException(
                "its results belong to different scenarios: \"%s\" has changed; choose another directory"
                    .formatted(name));
        case UNKNOWN -> requireConfirmation(sameScenarios, name);
      }
    }
  }

  /**
   * Merges two headers.
   *
   * @param sameScenarios whether to treat scenarios that cannot be compared as equal
   * @throws IOException if they have different scenarios with the same name
   */
  public LogHeader and(LogHeader other, boolean sameScenarios) throws IOException {
    var both = new TreeMap<>(scenarios);
    for (Map.Entry<String, Source> added : other.scenarios.entrySet()) {
      String name = added.getKey();
      Source known = both.putIfAbsent(name, added.getValue());
      if (known != null) {
        switch (known.compare(added.getValue())) {
          case SAME -> {}
          case OTHER ->
              throw new IOException(
                  "its scenario \"" + name + "\" differs from the one in the other results");
          case UNKNOWN -> other.requireConfirmation(sameScenarios, name);
        }
        if (known.text().isEmpty()) {
          // Prefer the source that has a text, for later comparisons.
          both.put(name, added.getValue());
        }
      }
    }
    return new LogHeader(build, both);
  }

  private void requireConfirmation(boolean sameScenarios, String name) throws IOException {
    if (!sameScenarios) {
      throw new IOException(
          ("cannot verify that the scenario \"%s\" is the same: the results have only a"
                  + " hash of it, which differs; if it was not changed, add --same-scenarios")
              .formatted(name));
    }
  }

  /** Returns one JSON line with a checksum and no line feed. */
  String toJson() {
    var sources = new TreeMap<String, Object>();
    scenarios.forEach((name, source) -> sources.put(name, source.json()));
    var json =
        new JsonObject()
            .put("schemaVersion", SCHEMA_VERSION)
            .put("swarmsim", build.version())
            .put("commit", build.commit())
            .put("java", build.java())
            .put("scenarios", sources);
    plan.ifPresent(known -> known.addTo(json));
    return Checksum.seal(Json.compact(json.build()));
  }

  /** Parses a line; empty if it is not a header. */
  static Optional<LogHeader> ofJson(String line) {
    try {
      if (Json.parse(line) instanceof Map<?, ?> map
          && map.get("schemaVersion") instanceof Long version
          && version == SCHEMA_VERSION
          && map.get("swarmsim") instanceof String swarmsim
          && map.get("scenarios") instanceof Map<?, ?> sources) {
        var scenarios = new TreeMap<String, Source>();
        sources.forEach(
            (name, source) -> scenarios.put((String) name, Source.ofJson((Map<?, ?>) source)));
        return Optional.of(
            new LogHeader(
                new Build(swarmsim, text(map, "commit"), text(map, "java")),
                scenarios,
                ShardPlan.ofJson(map)));
      }
      return Optional.empty();
    } catch (JsonException | ClassCastException | NullPointerException other) {
      return Optional.empty();
    }
  }

  private static String text(Map<?, ?> map, String key) {
    return map.get(key) instanceof String text ? text : "";
  }
}
