package dev.swarmsim.simulator.docker.stackfile;

import dev.swarmsim.simulator.docker.opts.CommandWords;
import dev.swarmsim.simulator.docker.opts.ExtraHost;
import dev.swarmsim.simulator.docker.opts.ResourceAmounts;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Mapping;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Scalar;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Sequence;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Normalizes a service to long forms: {@code KEY=VALUE} lists become mappings, single strings
 * become lists, commands become words and sizes become bytes. Ports, volumes, networks, secrets and
 * configs are expanded.
 */
final class Canonical {

  private static final List<String> LISTS = List.of("dns", "dns_search", "env_file", "tmpfs");

  private final ServiceEnvironment environment;
  private final VolumeForms volumes;
  private final Consumer<String> log;

  Canonical(ServiceEnvironment environment, VolumeForms volumes, Consumer<String> log) {
    this.environment = environment;
    this.volumes = volumes;
    this.log = log;
  }

  /** Normalizes a service. */
  Mapping service(Mapping service) throws ComposeException {
    Map<String, ComposeValue> out = new LinkedHashMap<>();
    for (var entry : service.entries().entrySet()) {
      String key = entry.getKey();
      // Docker 28.2 validates oom_score_adj but never reads it.
      if (!ComposeValue.isNull(entry.getValue()) && !key.equals("oom_score_adj")) {
        out.put(key, value(key, entry.getValue()));
      }
    }
    var normalized = new Mapping(out, service.place());
    return normalized.with("environment", environment.resolve(normalized));
  }

  private ComposeValue value(String key, ComposeValue value) throws ComposeException {
    return switch (key) {
      case "ports" -> PortForms.longForms(value, log);
      case "volumes" -> volumes.longForms(value);
      default -> longForm(key, value);
    };
  }

  /** Returns the long form of a value, except for ports and volumes. */
  static ComposeValue longForm(String key, ComposeValue value) throws ComposeException {

    if (LISTS.contains(key)) {
      return value instanceof Scalar one ? new Sequence(List.of(one), value.place()) : value;
    }
    return switch (key) {
      case "command" -> words("Command", value);
      case "entrypoint" -> words("Entrypoint", value);
      case "build" ->
          value instanceof Scalar ? new Mapping(Map.of("context", value), value.place()) : value;
      case "expose" ->
          Sequence.ofStrings(
              ((Sequence) value).items().stream().map(ComposeValue::text).toList(), value.place());
      case "environment", "labels", "sysctls" -> pairs(value, "=");
      case "extra_hosts" -> hosts(value);
      case "networks" -> networks(value);
      case "secrets", "configs" -> references(value);

      case "healthcheck" -> health((Mapping) value);
      case "deploy" -> deploy((Mapping) value);
      default -> value;
    };
  }

  /** Splits a command line like a shell. */
  private static ComposeValue words(String field, ComposeValue value) throws ComposeException {
    if (!(value instanceof Scalar line)) {
      return value;
    }
    try {
      return Sequence.ofStrings(CommandWords.split(line.text()), line.place());
    } catch (IllegalArgumentException e) {
      throw decodingError(value, "error decoding '" + field + "': " + e.getMessage());
    }
  }

  /** Parses a mapping, or a list of pairs; a key without a value is kept without one. */
  static Mapping pairs(ComposeValue value, String separator) {
    if (value instanceof Mapping mapping) {
      Map<String, ComposeValue> texts = new LinkedHashMap<>();
      mapping
          .entries()
          .forEach((key, item) ->
              texts.put(
                  key,
                  ComposeValue.isNull(item)
                      ? item
                      : Scalar.string(ComposeValue.text(item), item.place())));
      return new Mapping(texts, mapping.place());
    }
    Map<String, ComposeValue> pairs = new LinkedHashMap<>();
    if (value instanceof Sequence sequence) {
      for (ComposeValue item : sequence.items()) {
        String[] pair = ComposeValue.text(item).split(separator, 2);
        pairs.put(
            pair[0],
            pair.length == 2 ? Scalar.string(pair[1], item.place()) : Scalar.nothing(item.place()));
      }
    }
    return new Mapping(pairs, value.place());
  }

  /** Normalizes hosts to {@code NAME:ADDRESS}, dropping malformed entries as docker does. */
  private static Sequence hosts(ComposeValue value) {
    Stream<String> entries =
        value instanceof Sequence list
            ? list.items().stream().map(ComposeValue::text)
            : ((Mapping) value)
                .entries().entrySet().stream()
                    .filter(host -> !ComposeValue.isNull(host.getValue()))
                    .map(host -> host.getKey() + ":" + ComposeValue.text(host.getValue()))
                    .sorted();
    return Sequence.ofStrings(
        entries
            .flatMap(entry -> ExtraHost.parse(entry).stream())
            .map(host -> host.name() + ":" + host.address())
            .toList(),
        value.place());
  }

  private static ComposeValue networks(ComposeValue value) {
    if (!(value instanceof Sequence list)) {
      return value;
    }
    Map<String, ComposeValue> networks = new LinkedHashMap<>();
    list.items()
        .forEach(item -> networks.put(ComposeValue.text(item), Scalar.nothing(item.place())));
    return new Mapping(networks, value.place());
  }

  private static Sequence references(ComposeValue value) {
    var references = new ArrayList<ComposeValue>();
    for (ComposeValue item : ((Sequence) value).items()) {
      references.add(
          item instanceof Scalar name ? new Mapping(Map.of("source", name), item.place()) : item);
    }
    return new Sequence(references, value.place());
  }

  private static ComposeValue health(Mapping check) {
    return check.get("test").orElse(null) instanceof Scalar line
        ? check.with("test", Sequence.ofStrings(List.of("CMD-SHELL", line.text()), line.place()))
        : check;
  }

  private static ComposeValue deploy(Mapping deploy) throws ComposeException {
    if (deploy.number("replicas") < 0) {
      throw decodingError(
          deploy, "cannot parse 'Deploy.Replicas', " + deploy.text("replicas") + " overflows uint");
    }
    Mapping out = deploy;
    if (deploy.has("labels")) {
      out = out.with("labels", pairs(deploy.get("labels").get(), "="));
    }
    if (deploy.has("resources")) {
      Mapping resources = deploy.mapping("resources");
      for (String kind : List.of("limits", "reservations")) {
        Mapping amounts = resources.mapping(kind);
        if (amounts.has("memory")) {
          ComposeValue memory = amounts.get("memory").get();
          long bytes = bytes(kind.equals("limits") ? "Limits" : "Reservations", memory);
          amounts = amounts.with("memory", Scalar.string(Long.toString(bytes), memory.place()));
          resources = resources.with(kind, amounts);
        }
      }
      out = out.with("resources", resources);
    }
    return out;
  }

  private static long bytes(String field, ComposeValue size) throws ComposeException {
    try {
      return ResourceAmounts.bytes(ComposeValue.text(size));
    } catch (IllegalArgumentException e) {
      throw decodingError(
          size, "error decoding 'Deploy.Resources." + field + ".memory': " + e.getMessage());
    }
  }

  static ComposeException decodingError(ComposeValue value, String reason) {
    return new ComposeException(
        value.place(), "decoding failed due to the following error(s):\n\n" + reason);
  }
}
