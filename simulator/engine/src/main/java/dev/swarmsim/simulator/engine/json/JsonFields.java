package dev.swarmsim.simulator.engine.json;

import dev.swarmsim.simulator.base.text.json.JsonException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reads the fields of a JSON object as Go does: names are case-insensitive, null means unset, and a
 * wrong type is rejected with Go's message.
 */
final class JsonFields {
  private final String struct;
  private final String path;
  private final TreeMap<String, Object> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  private JsonFields(String struct, String path, Map<?, ?> object) {
    this.struct = struct;
    this.path = path;
    object.forEach((key, value) -> fields.put(key.toString(), value));
  }

  /**
   * Wraps the top-level object of a body.
   *
   * @param struct the Go struct name, for error messages
   */
  static JsonFields root(String struct, Object tree) {
    return switch (tree) {
      case null -> new JsonFields(struct, "", Map.of());
      case Map<?, ?> object -> new JsonFields(struct, "", object);
      default ->
          throw new JsonException(
              "json: cannot unmarshal %s into Go value of type swarm.%s"
                  .formatted(kind(tree), struct));
    };
  }

  boolean isEmpty() {
    return fields.isEmpty();
  }

  boolean has(String name) {
    return fields.get(name) != null;
  }

  boolean isText(String name) {
    return fields.get(name) instanceof String;
  }

  /** Returns an object's raw values, sorted by key; empty if it is unset. */
  Map<String, Object> tree(String name) {
    Map<String, Object> tree = new TreeMap<>();
    switch (fields.get(name)) {
      case null -> {}
      case Map<?, ?> object -> object.forEach((key, value) -> tree.put(key.toString(), value));
      case Object other -> throw typeError(name, kind(other), "map[string]struct {}");
    }
    return tree;
  }

  Optional<String> text(String name) {
    return switch (fields.get(name)) {
      case null -> Optional.empty();
      case String text -> Optional.of(text);
      case Object other -> throw typeError(name, kind(other), "string");
    };
  }

  Optional<Boolean> flag(String name) {
    return switch (fields.get(name)) {
      case null -> Optional.empty();
      case Boolean flag -> Optional.of(flag);
      case Object other -> throw typeError(name, kind(other), "bool");
    };
  }

  /**
   * Returns an integer.
   *
   * @param type the Go type, which limits the range
   */
  Optional<Long> number(String name, String type) {
    return switch (fields.get(name)) {
      case null -> Optional.empty();
      case Long number when fits(number, type) -> Optional.of(number);
      case Number other -> throw typeError(name, "number " + other, type);
      case Object other -> throw typeError(name, kind(other), type);
    };
  }

  private static boolean fits(long number, String type) {
    return switch (type) {
      case "uint32", "fs.FileMode" -> number >>> Integer.SIZE == 0;
      default -> number >= 0 || !type.startsWith("uint");
    };
  }

  Optional<Float> fraction(String name) {
    return switch (fields.get(name)) {
      case null -> Optional.empty();
      case Number number -> Optional.of(new BigDecimal(number.toString()).floatValue());
      case Object other -> throw typeError(name, kind(other), "float32");
    };
  }

  List<String> texts(String name) {
    return texts(name, list(name, "[]string"));
  }

  List<List<String>> textLists(String name) {
    List<List<String>> lists = new ArrayList<>();
    for (Object item : list(name, "[][]string")) {
      switch (item) {
        case null -> lists.add(List.of());
        case List<?> texts -> lists.add(texts(name, texts));
        default -> throw typeError(name, kind(item), "[]string");
      }
    }
    return lists;
  }

  private List<String> texts(String name, List<?> items) {
    List<String> texts = new ArrayList<>();
    for (Object item : items) {
      switch (item) {
        case null -> texts.add("");
        case String text -> texts.add(text);
        default -> throw typeError(name, kind(item), "string");
      }
    }
    return texts;
  }

  Map<String, String> map(String name) {
    Map<String, String> map = new TreeMap<>();
    switch (fields.get(name)) {
      case null -> {}
      case Map<?, ?> object ->
          object.forEach((key, value) -> {
            switch (value) {
              case null -> map.put(key.toString(), "");
              case String text -> map.put(key.toString(), text);
              default -> throw typeError(name, kind(value), "string");
            }
          });
      case Object other -> throw typeError(name, kind(other), "map[string]string");
    }
    return map;
  }

  /** Returns a nested object, if set. */
  Optional<JsonFields> object(String name, String innerStruct) {
    return switch (fields.get(name)) {
      case null -> Optional.empty();
      case Map<?, ?> object -> Optional.of(new JsonFields(innerStruct, below(name), object));
      case Object other -> throw typeError(name, kind(other), "swarm." + innerStruct);
    };
  }

  List<JsonFields> objects(String name, String innerStruct) {
    List<JsonFields> objects = new ArrayList<>();
    for (Object item : list(name, "[]swarm." + innerStruct)) {
      switch (item) {
        case null -> objects.add(new JsonFields(innerStruct, below(name), Map.of()));
        case Map<?, ?> object -> objects.add(new JsonFields(innerStruct, below(name), object));
        default -> throw typeError(name, kind(item), "swarm." + innerStruct);
      }
    }
    return objects;
  }

  private List<?> list(String name, String type) {
    return switch (fields.get(name)) {
      case null -> List.of();
      case List<?> items -> items;
      case Object other -> throw typeError(name, kind(other), type);
    };
  }

  private String below(String name) {
    return path + name + ".";
  }

  private JsonException typeError(String name, String found, String type) {
    return new JsonException(
        "json: cannot unmarshal %s into Go struct field %s.%s of type %s"
            .formatted(found, struct, path + name, type));
  }

  static String kind(Object value) {
    return switch (value) {
      case String _ -> "string";
      case Boolean _ -> "bool";
      case Number _ -> "number";
      case List<?> _ -> "array";
      default -> "object";
    };
  }
}
