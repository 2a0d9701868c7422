package dev.swarmsim.simulator.docker.stackfile;

import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Mapping;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Scalar;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Sequence;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Converts a stackfile of Docker Cloud, whose top-level keys are services, into a compose file.
 * Source: docker/docs, {@code docker-cloud/apps/stack-yaml-reference.md}.
 */
final class CloudStackfile {
  private static final Pattern FILE_NAME =
      Pattern.compile("(?i)(.*/)?(docker-cloud|tutum|stackfile)(\\.ya?ml)?");
  private static final Set<String> CLOUD_KEYS =
      Set.of(
          "autodestroy",
          "autoredeploy",
          "deployment_strategy",
          "roles",
          "sequential_deployment",
          "tags",
          "target_num_containers");
  private static final Set<String> WITHOUT_EQUIVALENT =
      Set.of(
          "autodestroy",
          "autoredeploy",
          "cpu_shares",
          "cpuset",
          "memswap_limit",
          "net",
          "roles",
          "volumes_from");

  private CloudStackfile() {}

  /**
   * Recognizes a stackfile by its name or keys. A compose file of version 1 has the same layout,
   * and docker rejects that.
   */
  static boolean is(String name, Mapping file) {
    List<Mapping> services = file.entries().keySet().stream().map(file::mapping).toList();
    return !services.isEmpty()
        && !file.has("services")
        && !file.has("version")
        && (FILE_NAME.matcher(name).matches()
            || services.stream().anyMatch(service -> CLOUD_KEYS.stream().anyMatch(service::has)));
  }

  /** Returns the warning about the format and the dropped keys, including line ends. */
  static String warning(String name, Mapping file) {
    String dropped =
        file.entries().keySet().stream()
            .flatMap(service -> file.mapping(service).entries().keySet().stream())
            .filter(WITHOUT_EQUIVALENT::contains)
            .distinct()
            .sorted()
            .collect(Collectors.joining(", "));
    return "%s is a stackfile of Docker Cloud, which was discontinued. swarmsim converts it; docker does not."
            .formatted(name)
        + "\n\n"
        + (dropped.isEmpty() ? "" : "Ignoring unsupported options: " + dropped + "\n\n");
  }

  static Mapping toCompose(Mapping file) throws ComposeException {
    var services = new LinkedHashMap<>(file.entries());
    for (var entry : services.entrySet()) {
      if (entry.getValue() instanceof Mapping keys) {
        entry.setValue(service(keys));
      }
    }
    return Mapping.empty(file.place()).with("services", new Mapping(services, file.place()));
  }

  private static Mapping service(Mapping keys) throws ComposeException {
    Mapping service =
        deploy(
            Mapping.empty(keys.place()),
            "restart_policy.condition",
            Scalar.string("none", keys.place()));
    for (var entry : keys.entries().entrySet()) {
      if (!WITHOUT_EQUIVALENT.contains(entry.getKey())) {
        service = convert(service, entry.getKey(), entry.getValue());
      }
    }
    return service;
  }

  private static Mapping convert(Mapping service, String key, ComposeValue value)
      throws ComposeException {
    Place place = value.place();
    String text = ComposeValue.text(value).toLowerCase(Locale.ROOT);
    return switch (key) {
      case "target_num_containers" -> deploy(service, "replicas", value);
      case "mem_limit" ->
          deploy(
              service, "resources.limits.memory", Scalar.string(ComposeValue.text(value), place));
      case "sequential_deployment" ->
          deploy(
              service,
              "update_config.parallelism",
              Scalar.integer(text.equals("true") || text.equals("yes") ? 1 : 0, place));
      case "tags" -> deploy(service, "placement.constraints", constraints(value));
      case "restart" ->
          deploy(service, "restart_policy.condition", Scalar.string(condition(text, place), place));
      case "deployment_strategy" ->
          deploy(service, "mode", Scalar.string(mode(text, place), place));
      default -> service.with(key, value);
    };
  }

  private static String condition(String restart, Place place) throws ComposeException {
    return switch (restart) {
      case "always" -> "any";
      case "on-failure" -> "on-failure";
      case "no", "false" -> "none";
      default -> throw new ComposeException(place, "restart must be one of no, on-failure, always");
    };
  }

  private static String mode(String strategy, Place place) throws ComposeException {
    return switch (strategy) {
      case "every_node" -> "global";
      case "emptiest_node", "high_availability" -> "replicated";
      default ->
          throw new ComposeException(
              place,
              "deployment_strategy must be one of emptiest_node, high_availability, every_node");
    };
  }

  private static Sequence constraints(ComposeValue tags) {
    List<ComposeValue> all = tags instanceof Sequence list ? list.items() : List.of(tags);
    return Sequence.ofStrings(
        all.stream().map(tag -> "node.labels." + ComposeValue.text(tag) + "==true").toList(),
        tags.place());
  }

  private static Mapping deploy(Mapping service, String path, ComposeValue value) {
    return set(service, "deploy." + path, value);
  }

  private static Mapping set(Mapping parent, String path, ComposeValue value) {
    String[] keys = path.split("\\.", 2);
    return parent.with(
        keys[0], keys.length == 1 ? value : set(parent.mapping(keys[0]), keys[1], value));
  }
}
