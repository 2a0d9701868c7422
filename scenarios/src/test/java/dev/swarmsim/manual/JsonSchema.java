package dev.swarmsim.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/**
 * Validates maps, lists and scalars against a JSON Schema of draft 7. It has only the keywords that
 * our schemas use, and throws at any other.
 */
final class JsonSchema {
  private final Map<?, ?> root;

  JsonSchema(Path file) throws IOException {
    root = (Map<?, ?>) yaml().loadFromString(Files.readString(file));
  }

  /** Returns a parser of YAML 1.2, as editors use. JSON is a part of it. */
  static Load yaml() {
    return new Load(LoadSettings.builder().setSchema(new CoreSchema()).build());
  }

  boolean accepts(Object value) {
    return accepts(root, value);
  }

  /** Returns the {@code properties} of every mapping that the schema describes. */
  List<Map<?, ?>> mappings() {
    var found = new ArrayList<Map<?, ?>>();
    collectMappings(root, found);
    return found;
  }

  private static void collectMappings(Object part, List<Map<?, ?>> found) {
    if (part instanceof Map<?, ?> map) {
      if (map.get("properties") instanceof Map<?, ?> properties) {
        found.add(properties);
      }
      map.values().forEach(member -> collectMappings(member, found));
    } else if (part instanceof List<?> list) {
      list.forEach(item -> collectMappings(item, found));
    }
  }

  private boolean accepts(Object schema, Object value) {
    if (!(schema instanceof Map<?, ?> keywords)) {
      return (Boolean) schema;
    }
    if (keywords.get("$ref") instanceof String reference) {
      // Draft 7 ignores the keywords beside a reference.
      String name = reference.substring("#/definitions/".length());
      return accepts(((Map<?, ?>) root.get("definitions")).get(name), value);
    }
    return keywords.keySet().stream().allMatch(keyword -> holds((String) keyword, keywords, value));
  }

  private boolean holds(String keyword, Map<?, ?> schema, Object value) {
    Object argument = schema.get(keyword);
    return switch (keyword) {
      case "$schema", "definitions", "title", "description", "default" -> true;
      case "type" -> items(argument).stream().anyMatch(type -> hasType(value, (String) type));
      case "const", "enum" -> items(argument).contains(value);
      case "anyOf" -> items(argument).stream().anyMatch(other -> accepts(other, value));
      case "allOf" -> items(argument).stream().allMatch(other -> accepts(other, value));
      case "pattern" ->
          !(value instanceof String text)
              || Pattern.compile((String) argument).matcher(text).find();
      case "minimum" -> !(value instanceof Number) || number(value) >= number(argument);
      case "maximum" -> !(value instanceof Number) || number(value) <= number(argument);
      case "items" ->
          !(value instanceof List<?> list)
              || list.stream().allMatch(item -> accepts(argument, item));
      case "minItems" -> !(value instanceof List<?> list) || list.size() >= number(argument);
      case "maxItems" -> !(value instanceof List<?> list) || list.size() <= number(argument);
      case "minProperties" -> !(value instanceof Map<?, ?> map) || map.size() >= number(argument);
      case "maxProperties" -> !(value instanceof Map<?, ?> map) || map.size() <= number(argument);
      case "required" ->
          !(value instanceof Map<?, ?> map) || map.keySet().containsAll(items(argument));
      case "properties", "additionalProperties" ->
          !(value instanceof Map<?, ?> map) || membersHold(keyword, schema, map);
      default -> throw new IllegalArgumentException("unknown keyword " + keyword);
    };
  }

  private boolean membersHold(String keyword, Map<?, ?> schema, Map<?, ?> value) {
    Map<?, ?> named = schema.get("properties") instanceof Map<?, ?> map ? map : Map.of();
    boolean ofNamed = keyword.equals("properties");
    return value.keySet().stream()
        .filter(key -> named.containsKey(key) == ofNamed)
        .allMatch(key -> accepts(ofNamed ? named.get(key) : schema.get(keyword), value.get(key)));
  }

  private static boolean hasType(Object value, String type) {
    return switch (type) {
      case "object" -> value instanceof Map;
      case "array" -> value instanceof List;
      case "string" -> value instanceof String;
      case "boolean" -> value instanceof Boolean;
      case "number" -> value instanceof Number;
      case "integer" -> value instanceof Number && !(value instanceof Double);
      default -> throw new IllegalArgumentException("unknown type " + type);
    };
  }

  private static List<?> items(Object oneOrList) {
    return oneOrList instanceof List<?> list ? list : List.of(oneOrList);
  }

  private static double number(Object value) {
    return ((Number) value).doubleValue();
  }
}
