package dev.swarmsim.server;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * A schema with what it refers to and consists of ({@code $ref}, {@code allOf}) put into one.
 *
 * @param keywords {@code type}, {@code format}, {@code enum}, {@code items} and the like
 * @param properties those of all parts
 * @param required names of properties that must be there
 */
record FlatSchema(
    Map<String, Object> keywords, Map<String, Map<?, ?>> properties, TreeSet<String> required) {
  private static final String REFERENCE = "#/definitions/";

  static FlatSchema of(ApiDescription description, Map<?, ?> schema) {
    var flat = new FlatSchema(new LinkedHashMap<>(), new LinkedHashMap<>(), new TreeSet<>());
    flat.add(description, schema);
    return flat;
  }

  private void add(ApiDescription description, Map<?, ?> schema) {
    if (schema.get("$ref") instanceof String reference) {
      add(description, description.definition(reference.substring(REFERENCE.length())));
    }
    if (schema.get("allOf") instanceof List<?> parts) {
      parts.forEach(part -> add(description, (Map<?, ?>) part));
    }
    schema.forEach((key, value) -> {
      switch (String.valueOf(key)) {
        case "$ref", "allOf", "description", "example", "title" -> {}
        case "properties" ->
            ((Map<?, ?>) value)
                .forEach((name, of) -> properties.put(String.valueOf(name), (Map<?, ?>) of));
        case "required" -> ((List<?>) value).forEach(name -> required.add((String) name));
        default -> keywords.put(String.valueOf(key), value);
      }
    });
  }

  Object get(String keyword) {
    return keywords.get(keyword);
  }

  boolean nullable() {
    return Boolean.TRUE.equals(get("x-nullable"));
  }

  /** Returns the required type, stated or inferred from other keywords; empty for any type. */
  String type() {
    if (get("type") instanceof String type) {
      return type;
    }
    if (!properties.isEmpty()) {
      return "object";
    }
    return get("items") == null ? "" : "array";
  }

  /** Returns the only allowed texts; empty if all are allowed. */
  List<String> texts() {
    var texts = new ArrayList<String>();
    if (get("enum") instanceof List<?> all) {
      all.forEach(text -> texts.add(String.valueOf(text)));
    }
    return texts;
  }
}
