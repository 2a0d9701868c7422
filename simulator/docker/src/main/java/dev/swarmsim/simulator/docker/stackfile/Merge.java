package dev.swarmsim.simulator.docker.stackfile;

import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Mapping;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Scalar;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Sequence;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Merges two normalized files (docker/cli, loader/merge).
 *
 * <p>Networks, volumes, secrets and configs are replaced whole. Services are merged key by key, and
 * their lists are concatenated, even a health check's test. Commands and aliases are replaced. Zero
 * values override only counts and the entries of string maps other than {@code environment}.
 */
final class Merge {
  private static final List<String> REPLACED =
      List.of(
          "services.*.command",
          "services.*.entrypoint",
          "services.*.ulimits.*",
          "services.*.networks.*.aliases");

  /**
   * Lists that keep one item per key. Docker ignores a port's protocol, so 53/udp replaces 53/tcp.
   */
  private static final SortedMap<String, Comparator<Mapping>> KEYED =
      new TreeMap<>(
          Map.of(
              "ports", Comparator.comparingLong(port -> port.number("published")),
              "volumes", Comparator.comparing(volume -> volume.text("target")),
              "secrets", Comparator.comparing(secret -> secret.text("source")),
              "configs", Comparator.comparing(config -> config.text("source"))));

  private Merge() {}

  static Mapping files(Mapping base, Mapping over) {
    return mappings(base, over, KeyPath.ROOT);
  }

  private static Mapping mappings(Mapping base, Mapping over, KeyPath path) {
    Map<String, ComposeValue> merged = new LinkedHashMap<>(base.entries());
    over.entries()
        .forEach((key, value) ->
            merged.merge(
                key,
                value,
                (earlier, later) ->
                    overrides(later, path) ? values(earlier, later, path.child(key)) : earlier));
    return new Mapping(merged, base.place());
  }

  private static boolean overrides(ComposeValue value, KeyPath parent) {
    if (!(value instanceof Scalar scalar)) {
      return true;
    }
    if (parent.isStringMap()) {
      return !scalar.text().isEmpty() || !parent.last().equals("environment");
    }
    return switch (scalar.type()) {
      case NULL -> false;
      case BOOLEAN -> scalar.text().equals("true");
      case STRING -> !scalar.text().matches("0+(ms|s|m|h)");
      case INTEGER, NUMBER, TIME -> true;
    };
  }

  private static ComposeValue values(ComposeValue base, ComposeValue over, KeyPath path) {
    if (path.matches("*.*")) {
      return path.matches("services.*") ? service((Mapping) base, (Mapping) over, path) : over;
    }
    if (REPLACED.stream().anyMatch(path::matches)) {
      return over;
    }
    if (base instanceof Mapping earlier && over instanceof Mapping later) {
      // Options of another log driver do not apply to this one.
      boolean otherDriver =
          path.matches("services.*.logging")
              && earlier.has("driver")
              && later.has("driver")
              && !earlier.text("driver").equals(later.text("driver"));
      return otherDriver ? later : mappings(earlier, later, path);
    }
    if (base instanceof Sequence earlier && over instanceof Sequence later) {
      return new Sequence(
          Stream.concat(earlier.items().stream(), later.items().stream()).toList(), base.place());
    }
    return over;
  }

  private static Mapping service(Mapping base, Mapping over, KeyPath path) {
    Mapping merged = mappings(base, over, path);
    for (var list : KEYED.entrySet()) {
      if (base.has(list.getKey())) {
        var items = new TreeMap<Mapping, ComposeValue>(list.getValue());
        merged.items(list.getKey()).forEach(item -> items.put((Mapping) item, item));
        merged =
            merged.with(list.getKey(), new Sequence(List.copyOf(items.values()), base.place()));
      }
    }
    return merged;
  }
}
