package dev.swarmsim.simulator.advice.plan;

import dev.swarmsim.simulator.base.text.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The effect of a command on one object.
 *
 * @param kind such as "service"
 * @param name the object's name
 * @param operation what happens to it
 * @param settings the settings that differ; for a new service, its image
 * @param rollout for a workload, what happens to its tasks or pods
 * @param untried those of its images that nothing has run yet
 * @param generatedName whether it may have another name in each run
 */
public record ObjectChange(
    String kind,
    String name,
    Operation operation,
    List<Setting> settings,
    Optional<Rollout> rollout,
    List<String> untried,
    boolean generatedName) {
  private static final Pattern DIGEST = Pattern.compile("(@sha256:\\p{XDigit}{12})\\p{XDigit}{52}");

  /** Returns the change of an object that has no tasks or pods. */
  public static ObjectChange of(
      String kind, String name, Operation operation, List<Setting> settings) {
    return new ObjectChange(kind, name, operation, settings, Optional.empty(), List.of(), false);
  }

  static String withShortDigests(String text) {
    return DIGEST.matcher(text).replaceAll("$1...");
  }

  /** Identifies the object in all runs. */
  List<String> key() {
    return List.of(kind, generatedName ? "" : name);
  }

  /** What happens to an object. */
  public enum Operation {
    ADD,
    CHANGE,
    REMOVE,
    /** The service stays as it is, but its tasks stop or start. */
    RESCHEDULE,
    /** The object is written, and the copy lacks its earlier version. */
    UNKNOWN;

    /** Returns its sign in a diff. */
    public String sign() {
      return switch (this) {
        case ADD -> "+";
        case REMOVE -> "-";
        case CHANGE -> "~";
        case RESCHEDULE -> ">";
        case UNKNOWN -> "?";
      };
    }
  }

  /** A setting with its old and new value for display; empty where it is not set. */
  public record Setting(String name, Optional<String> before, Optional<String> after) {
    /** Returns the line in a diff, such as "~ replicas: 2 -> 4". */
    public String text() {
      String sign = before().isEmpty() ? "+ " : after().isEmpty() ? "- " : "~ ";
      return Stream.concat(before().stream(), after().stream())
          .map(value -> value.isEmpty() ? "\"\"" : withShortDigests(value))
          .collect(Collectors.joining(" -> ", sign + name() + ": ", ""));
    }

    /** Returns the fields of the JSON output. */
    public Map<String, Object> json() {
      return new JsonObject()
          .put("name", name)
          .put("before", before.orElse(null))
          .put("after", after.orElse(null))
          .build();
    }
  }
}
