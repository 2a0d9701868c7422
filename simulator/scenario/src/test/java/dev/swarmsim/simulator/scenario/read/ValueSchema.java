package dev.swarmsim.simulator.scenario.read;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The values that a key takes, in words for the manual and as JSON Schema (draft 7) for editors.
 *
 * @param syntax Markdown for a table's cell
 * @param json the schema's keywords, whose values may contain other instances
 */
record ValueSchema(String syntax, Map<String, Object> json) {
  /** The keyword under which {@link #named} stores a name; the writer turns it into a reference. */
  static final String NAME = "$name";

  private static final String TIME = "([0-9]+(\\.[0-9]+)?(d|h|m|s|ms|us|ns))+";

  static final ValueSchema ANY = of("");
  static final ValueSchema TEXT = of("text", "type", List.of("string", "number", "boolean"));
  static final ValueSchema TEXTS = TEXT.oneOrList().as("text or list of texts");
  static final ValueSchema FLAG = of("`true` or `false`", "type", "boolean");
  static final ValueSchema PROBABILITY = decimal("0", "1");
  static final ValueSchema CONDITION = TEXT.as("condition");
  static final ValueSchema DURATION = pattern("duration", TIME).named("duration");
  static final ValueSchema SIZE = pattern("size", "[0-9]+(\\.[0-9]+)?\\s?[bkmgt]").named("size");
  static final ValueSchema DURATION_RANGE =
      pattern("range of durations", "(log:)? *%1$s *\\.\\. *%1$s".formatted(TIME))
          .named("duration-range");
  static final ValueSchema DISTRIBUTION =
      either(
              pattern("", "%1$s( *\\.\\. *%1$s)?".formatted(TIME)),
              KeyTable.object(
                  List.of(
                      KeyTable.optional("min", DURATION, "the shortest duration", "`0s`"),
                      KeyTable.required(
                          "exp", DURATION, "the mean of an exponential duration that is added"))))
          .as("distribution")
          .named("distribution");

  /** Returns a schema from keywords and their values, in turns. */
  static ValueSchema of(String syntax, Object... keywordsAndValues) {
    var schema = new ValueSchema(syntax, Map.of());
    for (int i = 0; i < keywordsAndValues.length; i += 2) {
      schema = schema.with((String) keywordsAndValues[i], keywordsAndValues[i + 1]);
    }
    return schema;
  }

  static ValueSchema pattern(String syntax, String regex) {
    return of(syntax, "type", "string", "pattern", "^(" + regex + ")$");
  }

  static ValueSchema integer(long min, long max) {
    String syntax = String.format(Locale.ROOT, "%,d to %,d", min, max);
    return of(syntax, "type", "integer", "minimum", min, "maximum", max);
  }

  static ValueSchema decimal(String min, String max) {
    return of(min + " to " + max, "type", "number")
        .with("minimum", Double.valueOf(min))
        .with("maximum", Double.valueOf(max));
  }

  static ValueSchema words(String... words) {
    String syntax = Stream.of(words).map("`%s`"::formatted).collect(Collectors.joining(", "));
    return of(syntax, "enum", List.of(words));
  }

  /** Returns a choice of words, each of which an editor shows with its description. */
  static ValueSchema words(List<ScenarioCatalogue.Entry> entries) {
    List<ValueSchema> words =
        entries.stream()
            .map(entry -> of("", "const", entry.name(), "description", entry.description()))
            .toList();
    return of("", "anyOf", words);
  }

  static ValueSchema either(ValueSchema... alternatives) {
    String syntax =
        Stream.of(alternatives).map(ValueSchema::syntax).collect(Collectors.joining(" or "));
    return of(syntax, "anyOf", List.of(alternatives));
  }

  ValueSchema list() {
    return of("list", "type", "array", "items", this);
  }

  ValueSchema oneOrList() {
    return either(this, list()).as(syntax + ", or a list of them");
  }

  ValueSchema oneOrList(int min, int max) {
    ValueSchema list = list().with("minItems", min).with("maxItems", max);
    return (min > 1 ? list : either(this, list)).as("%d to %d %s".formatted(min, max, syntax));
  }

  /** Returns a mapping from names of the user's choice to these values. */
  ValueSchema byName(String name) {
    return of(syntax + " for each " + name, "type", "object", "additionalProperties", this);
  }

  ValueSchema as(String otherSyntax) {
    return new ValueSchema(otherSyntax, json);
  }

  /** Returns a schema that is written once, under {@code definitions}. */
  ValueSchema named(String name) {
    return of(syntax, NAME, Map.entry(name, this));
  }

  ValueSchema with(String keyword, Object value) {
    var more = new LinkedHashMap<>(json);
    more.put(keyword, value);
    return new ValueSchema(syntax, more);
  }

  /** Returns the file that holds this schema, with a line for each key of a table. */
  String file() {
    var definitions = new LinkedHashMap<String, Object>();
    var root = new LinkedHashMap<String, Object>();
    root.put("$schema", "http://json-schema.org/draft-07/schema#");
    json.forEach((keyword, value) -> root.put(keyword, plain(value, definitions)));
    root.put("definitions", definitions);
    return write(root, "") + "\n";
  }

  /** Returns a value as maps, lists and scalars, and moves named schemas to {@code definitions}. */
  private static Object plain(Object value, Map<String, Object> definitions) {
    return switch (value) {
      case ValueSchema schema -> plain(schema.json, definitions);
      case List<?> list -> list.stream().map(item -> plain(item, definitions)).toList();
      case Map<?, ?> map -> {
        var result = new LinkedHashMap<Object, Object>();
        map.forEach((key, member) -> {
          if (member instanceof Map.Entry<?, ?> named) {
            definitions.put((String) named.getKey(), plain(named.getValue(), definitions));
            result.put("$ref", "#/definitions/" + named.getKey());
          } else {
            result.put(key, plain(member, definitions));
          }
        });
        yield result;
      }
      default -> value;
    };
  }

  private static String write(Object value, String indent) {
    var parts = new ArrayList<String>();
    String inner = indent + "  ";
    switch (value) {
      case Map<?, ?> map ->
          map.forEach((key, member) -> parts.add(write(key, "") + ": " + write(member, inner)));
      case List<?> list -> list.forEach(item -> parts.add(write(item, inner)));
      case String text -> {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
      }
      default -> {
        return value.toString();
      }
    }
    String line = String.join(", ", parts);
    String body =
        line.length() <= 200 && !line.contains("\n")
            ? line
            : "\n" + inner + String.join(",\n" + inner, parts) + "\n" + indent;
    return value instanceof Map ? "{" + body + "}" : "[" + body + "]";
  }
}
