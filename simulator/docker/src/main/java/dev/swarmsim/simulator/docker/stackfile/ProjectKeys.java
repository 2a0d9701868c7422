package dev.swarmsim.simulator.docker.stackfile;

import dev.swarmsim.simulator.base.text.GoDuration;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Mapping;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Scalar;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Sequence;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The keys of Compose's files, from {@code compose-keys.txt}: their types, and docker's flags. */
final class ProjectKeys {
  private record Key(List<String> types, String flag) {}

  private static final Key FREE = new Key(List.of("string", "null"), "");
  private static final TreeMap<String, Key> KEYS = new TreeMap<>();

  static {
    try (InputStream in = ProjectKeys.class.getResourceAsStream("compose-keys.txt")) {
      for (String row : new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList()) {
        String[] words = row.split(" ", -1);
        for (int i = 2; i < words.length && !row.startsWith("#"); i++) {
          String[] key = (words[i] + "=").split("=", -1);
          KEYS.put(words[0] + "." + key[0], new Key(List.of(words[1].split(",", -1)), key[1]));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private ProjectKeys() {}

  /** Validates the content of a value, substitutes its variables, and drops {@code x-} keys. */
  static ComposeValue read(
      ComposeValue value, String row, KeyPath path, ProjectVariables variables) {
    Map<String, ComposeValue> entries = new LinkedHashMap<>();
    if (value instanceof Sequence list) {
      List<ComposeValue> items = new ArrayList<>();
      list.items().forEach(item -> items.add(child(item, row + ".[]", path.item(), variables)));
      return new Sequence(items, list.place());
    }
    String prefix = KEYS.containsKey(row + ".*") ? "" : row + ".";
    boolean fixed = !prefix.isEmpty() && !KEYS.subMap(prefix, prefix + "~").isEmpty();
    ((Mapping) value)
        .entries()
        .forEach((key, item) -> {
          if (fixed && !key.startsWith("x-") && !KEYS.containsKey(prefix + key)) {
            throw invalid(value, path, "additional properties '" + key + "' not allowed");
          } else if (!fixed || !key.startsWith("x-")) {
            entries.put(
                key, child(item, row + "." + (fixed ? key : "*"), path.child(key), variables));
          }
        });
    return new Mapping(entries, value.place());
  }

  private static ComposeValue child(
      ComposeValue given, String row, KeyPath path, ProjectVariables variables) {
    List<String> types = KEYS.getOrDefault(row, FREE).types();
    if (types.contains("-")) {
      throw new UnsupportedOperationException("the key " + path);
    }
    ComposeValue value =
        given instanceof Scalar text && !ComposeValue.isNull(text)
            ? Scalar.string(variables.substitute(text.text(), path.toString()), text.place())
            : given;
    if (types.stream().noneMatch(type -> is(value, type))) {
      throw invalid(value, path, "must be a " + types.getFirst());
    }
    return value instanceof Scalar ? value : read(value, row, path, variables);
  }

  private static boolean is(ComposeValue value, String type) {
    return switch (type) {
      case "mapping" -> value instanceof Mapping;
      case "array" -> value instanceof Sequence;
      case "null" -> ComposeValue.isNull(value);
      case "boolean" -> ComposeValue.text(value).matches("true|false");
      case "integer" -> ComposeValue.text(value).matches("\\d{1,9}");
      case "duration" -> GoDuration.parse(ComposeValue.text(value)).isPresent();
      default -> value instanceof Scalar && !ComposeValue.isNull(value);
    };
  }

  private static IllegalArgumentException invalid(ComposeValue value, KeyPath path, String why) {
    return new IllegalArgumentException(
        "validating %s: %s %s".formatted(value.place().file(), path, why));
  }

  /** Adds docker's flags for a value and for all that it contains. */
  static void addFlags(ComposeValue value, String row, List<String> flags) {
    Key key = KEYS.getOrDefault(row, FREE);
    if (value instanceof Sequence list) {
      list.items().forEach(item -> addFlags(item, key.flag().isEmpty() ? row + ".[]" : row, flags));
    } else if (value instanceof Mapping keys && key.flag().isEmpty()) {
      keys.entries().forEach((name, item) -> addFlags(item, row + "." + name, flags));
    } else if (value instanceof Mapping pairs) {
      new TreeMap<>(pairs.strings())
          .forEach((name, text) ->
              flags.add(key.flag() + "=" + name + (pairs.has(name) ? "=" + text : "")));
    } else if (!key.flag().isEmpty() && !ComposeValue.text(value).isEmpty()) {
      flags.add(key.flag() + "=" + ComposeValue.text(value));
    }
  }
}
