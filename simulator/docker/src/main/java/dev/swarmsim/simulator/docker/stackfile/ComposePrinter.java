package dev.swarmsim.simulator.docker.stackfile;

import dev.swarmsim.simulator.base.text.GoDuration;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Mapping;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Scalar;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Sequence;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Writes a compose file as {@code docker stack config} does: keys sorted, except for those whose
 * order docker's own types fix.
 */
final class ComposePrinter {
  private static final List<String> UPDATE =
      List.of("parallelism", "delay", "failure_action", "monitor", "max_failure_ratio", "order");
  private static final List<String> AMOUNTS =
      List.of("cpus", "memory", "pids", "generic_resources");
  private static final List<String> FILES = List.of("source", "target", "uid", "gid", "mode");

  /** The order of keys under a key. */
  private static final Map<String, List<String>> ORDERS =
      Map.ofEntries(
          Map.entry(
              "", List.of("version", "services", "networks", "volumes", "secrets", "configs")),
          Map.entry(
              "deploy",
              List.of(
                  "mode",
                  "replicas",
                  "labels",
                  "update_config",
                  "rollback_config",
                  "resources",
                  "restart_policy",
                  "placement",
                  "endpoint_mode")),
          Map.entry("update_config", UPDATE),
          Map.entry("ipam", List.of("driver", "config")),
          Map.entry("rollback_config", UPDATE),
          Map.entry("limits", AMOUNTS),
          Map.entry("reservations", AMOUNTS),
          Map.entry("restart_policy", List.of("condition", "delay", "max_attempts", "window")),
          Map.entry("placement", List.of("constraints", "preferences", "max_replicas_per_node")),
          Map.entry("- ports", List.of("mode", "target", "published", "protocol")),
          Map.entry(
              "- volumes",
              List.of(
                  "type",
                  "source",
                  "target",
                  "read_only",
                  "consistency",
                  "bind",
                  "volume",
                  "tmpfs")),
          Map.entry("- secrets", FILES),
          Map.entry("- configs", FILES),
          Map.entry(
              "healthcheck",
              List.of(
                  "test",
                  "timeout",
                  "interval",
                  "retries",
                  "start_period",
                  "start_interval",
                  "disable")));

  private static final List<String> DURATIONS =
      List.of(
          "delay",
          "monitor",
          "window",
          "stop_grace_period",
          "interval",
          "timeout",
          "start_period",
          "start_interval");

  private static final List<String> DEFINITION =
      List.of(
          "name",
          "file",
          "driver",
          "driver_opts",
          "ipam",
          "external",
          "internal",
          "attachable",
          "labels");

  private final StringBuilder out = new StringBuilder();

  private ComposePrinter() {}

  static String print(Mapping top) {
    var printer = new ComposePrinter();
    printer.mapping(KeyPath.ROOT, top, 0);
    return printer.out.toString();
  }

  private void mapping(KeyPath path, Mapping mapping, int indent) {
    for (String key : order(path, mapping)) {
      ComposeValue value = mapping.entries().get(key);
      if (path.equals(KeyPath.ROOT)
          && !key.equals("services")
          && value instanceof Mapping section
          && section.entries().isEmpty()) {
        continue;
      }
      out.append(" ".repeat(indent)).append(GoYamlStyle.inline(key)).append(':');
      value(path.child(key), path.isStruct() ? field(path.child(key), value) : value, indent);
    }
  }

  private static List<String> order(KeyPath path, Mapping mapping) {
    List<String> fixed = path.isStruct() ? fieldOrder(path) : List.of();
    // In docker's structs, environment precedes env_file.
    Function<String, String> sortKey =
        path.isStruct() ? key -> key.replace("_", "~") : GoYamlStyle::sortKey;
    return mapping.entries().keySet().stream()
        .filter(key -> !ZeroValues.isKeptEmpty(mapping.entries().get(key), path.child(key)))
        .sorted(
            Comparator.comparingInt(
                    (String key) -> fixed.contains(key) ? fixed.indexOf(key) : fixed.size())
                .thenComparing(sortKey))
        .toList();
  }

  private static List<String> fieldOrder(KeyPath path) {
    if (path.matches("*.*")) {
      return path.matches("services.*") ? List.of() : DEFINITION;
    }
    if (path.matches("services.*.ulimits.*")) {
      return List.of("soft", "hard");
    }
    return ORDERS.getOrDefault(
        path.matches("services.*.*.[]") ? "- " + path.keys().get(2) : path.last(), List.of());
  }

  private void value(KeyPath path, ComposeValue value, int indent) {
    switch (value) {
      case Scalar scalar -> out.append(' ').append(scalar(scalar, indent)).append('\n');
      case Mapping mapping -> {
        if (order(path, mapping).isEmpty()) {
          out.append(" {}\n");
        } else {
          out.append('\n');
          mapping(path, mapping, indent + 2);
        }
      }
      case Sequence sequence -> {
        if (sequence.items().isEmpty()) {
          out.append(" []\n");
        } else {
          out.append('\n');
          sequence.items().forEach(item -> item(path.item(), item, indent + 2));
        }
      }
    }
  }

  private void item(KeyPath path, ComposeValue item, int indent) {
    if (item instanceof Mapping mapping && !mapping.entries().isEmpty()) {
      int begin = out.length();
      mapping(path, mapping, indent + 2);
      out.setCharAt(begin + indent, '-');
      return;
    }
    out.append(" ".repeat(indent)).append('-');
    value(path, item, indent);
  }

  private static String scalar(Scalar scalar, int indent) {
    return switch (scalar.type()) {
      case NULL -> "null";
      case STRING, TIME -> GoYamlStyle.value(scalar.text(), indent + 2);
      case INTEGER, NUMBER, BOOLEAN -> scalar.text();
    };
  }

  /** Formats the durations and file names in docker's structs. */
  private static ComposeValue field(KeyPath path, ComposeValue value) {
    String text = ComposeValue.text(value);
    if (DURATIONS.contains(path.last())) {
      return Scalar.string(
          GoDuration.parse(text).map(GoDuration::format).orElse(text), value.place());
    }
    return path.matches("*.*.file")
        ? Scalar.string(Paths.resolve(Paths.HOME, text), value.place())
        : value;
  }
}
