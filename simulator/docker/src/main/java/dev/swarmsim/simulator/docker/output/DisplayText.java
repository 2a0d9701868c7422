package dev.swarmsim.simulator.docker.output;

import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.simulator.engine.json.TaskJson;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Formats ids, states and labels for display. */
public final class DisplayText {
  /** Length of an id in tables. */
  static final int SHORT_ID = 12;

  private DisplayText() {}

  public static String shortId(String id) {
    return id.substring(0, Math.min(SHORT_ID, id.length()));
  }

  /** Cuts a text to a number of characters, the last of which becomes «…». */
  public static String ellipsis(String text, int max) {
    int length = text.codePointCount(0, text.length());
    if (length <= max) {
      return text;
    }
    return text.substring(0, text.offsetByCodePoints(0, max - 1)) + "…";
  }

  /** Returns a state in lower case, as the API has it. */
  public static String state(TaskState state) {
    return TaskJson.state(state);
  }

  public static String state(NodeStatus.State state) {
    return lower(state);
  }

  public static String availability(NodeSpec.Availability availability) {
    return lower(availability);
  }

  public static String mode(Service service) {
    return switch (service.getSpec().getModeCase()) {
      case GLOBAL -> "global";
      case REPLICATED_JOB -> "replicated job";
      case GLOBAL_JOB -> "global job";
      case REPLICATED, MODE_NOT_SET -> "replicated";
    };
  }

  /** Formats an enum constant with dashes, as in the API: {@code stop-first}. */
  public static String dashed(Enum<?> value) {
    return lower(value).replace('_', '-');
  }

  public static String lower(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }

  /** Formats labels for tables: {@code a=b,c=d}, sorted. */
  public static String labels(Map<String, String> labels) {
    return new TreeMap<>(labels)
        .entrySet().stream()
            .map(label -> label.getKey() + "=" + label.getValue())
            .collect(Collectors.joining(","));
  }

  /** Capitalizes the first letter. */
  public static String title(String word) {
    return word.isEmpty()
        ? word
        : word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1);
  }
}
