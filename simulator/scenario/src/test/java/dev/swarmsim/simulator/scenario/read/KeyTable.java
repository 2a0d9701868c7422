package dev.swarmsim.simulator.scenario.read;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * The keys of one kind of mapping in a scenario or lesson file. The manual's tables and the JSON
 * Schemas are generated from these, and {@code SchemaTest} holds the result to the readers.
 *
 * @param title the heading in the manual
 */
record KeyTable(String title, List<KeyRow> keys) {
  private static final String REQUIRED = "required";

  /**
   * One row.
   *
   * @param fallback the default in words; if it is one piece of code, it is also the schema's
   */
  record KeyRow(String name, ValueSchema value, String meaning, String fallback) {
    ValueSchema schema() {
      ValueSchema described = value.with("description", meaning.replace("`", ""));
      return fallback.matches("`[^`]+`")
          ? described.with(
              "default",
              new Load(LoadSettings.builder().build()).loadFromString(fallback.replace("`", "")))
          : described;
    }
  }

  KeyTable(String title, KeyRow... keys) {
    this(title, List.of(keys));
  }

  static KeyRow required(String name, ValueSchema value, String meaning) {
    return new KeyRow(name, value, meaning, REQUIRED);
  }

  static KeyRow optional(String name, ValueSchema value, String meaning, String fallback) {
    return new KeyRow(name, value, meaning, fallback);
  }

  static KeyRow optional(String name, ValueSchema value, String meaning) {
    return new KeyRow(name, value, meaning, "");
  }

  /** Returns a mapping that has these keys and no others. */
  static ValueSchema object(List<KeyRow> keys) {
    var properties = new LinkedHashMap<String, ValueSchema>();
    keys.forEach(key -> properties.put(key.name, key.schema()));
    List<String> required =
        keys.stream().filter(key -> key.fallback.equals(REQUIRED)).map(KeyRow::name).toList();
    ValueSchema object =
        ValueSchema.of(
            "mapping", "type", "object", "properties", properties, "additionalProperties", false);
    return required.isEmpty() ? object : object.with("required", required);
  }

  /** Returns this mapping as the value of another key, with a link to its table. */
  ValueSchema value() {
    String anchor = title.toLowerCase(Locale.ROOT).replace(' ', '-');
    return object(keys)
        .as("[%s](#%s)".formatted(title.toLowerCase(Locale.ROOT), anchor))
        .named(anchor);
  }
}
