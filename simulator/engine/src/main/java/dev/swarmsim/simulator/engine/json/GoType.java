package dev.swarmsim.simulator.engine.json;

import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.base.text.json.JsonView;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A Go type that a request is decoded into. Decoding returns the JSON that Go would write for the
 * value: known fields only, in their order and spelling, and zero values for the missing ones.
 *
 * @param name the name in error messages
 * @param zero the JSON of the zero value
 */
record GoType(String name, Object zero, Decoder decoder) {
  static final GoType STRING = text("string");
  static final GoType BOOL = scalar("bool", false, Boolean.class);
  static final GoType INT = integer("int", Long.MIN_VALUE, Long.MAX_VALUE);
  static final GoType INT64 = integer("int64", Long.MIN_VALUE, Long.MAX_VALUE);
  static final GoType UINT16 = integer("uint16", 0, 65_535);
  static final GoType UINT64 = integer("uint64", 0, Long.MAX_VALUE);
  static final GoType STRINGS = STRING.list();
  static final GoType STRING_MAP = STRING.map("map[string]string");

  /** A list of strings that may be given as one string. */
  static final GoType WORDS =
      new GoType(
          "string",
          null,
          (json, place) ->
              json instanceof List<?>
                  ? STRINGS.decode(json, place)
                  : List.of(STRING.decode(json, place)));

  /** Decodes a value other than null; returns null if it has the wrong type. */
  interface Decoder {
    Object decode(Object json, Place place);
  }

  /** The innermost struct and the path from the root, for error messages. */
  record Place(String struct, String path) {}

  /** A field of a struct. */
  record Field(String name, GoType type, boolean omitEmpty) {}

  /** Returns a named string type. */
  static GoType text(String name) {
    return scalar(name, "", String.class);
  }

  private static GoType scalar(String name, Object zero, Class<?> kind) {
    return new GoType(name, zero, (json, _) -> kind.isInstance(json) ? json : null);
  }

  static GoType integer(String name, long min, long max) {
    return new GoType(
        name,
        0L,
        (json, _) ->
            (json instanceof Long || json instanceof Integer)
                    && json instanceof Number number
                    && number.longValue() >= min
                    && number.longValue() <= max
                ? number.longValue()
                : null);
  }

  /** Returns a struct type. The name includes the package: {@code container.Config}. */
  static GoType struct(String name, Field... fields) {
    String bare = name.substring(name.indexOf('.') + 1);
    var byName = new TreeMap<String, Field>(String.CASE_INSENSITIVE_ORDER);
    Stream.of(fields).forEach(field -> byName.put(field.name(), field));
    Decoder decoder =
        (json, place) -> {
          if (!(json instanceof Map<?, ?> object)) {
            return null;
          }
          // In the order of the request, because Go reports its first error.
          var given = new TreeMap<String, Object>();
          object.forEach((key, value) -> {
            Field field = byName.get(key.toString());
            if (field != null) {
              String path = (place.path().isEmpty() ? "" : place.path() + ".") + field.name();
              given.put(field.name(), field.type().decode(value, new Place(bare, path)));
            }
          });
          var decoded = new JsonObject();
          for (Field field : fields) {
            Object value = given.getOrDefault(field.name(), field.type().zero());
            // Go omits a pointer only if it is nil.
            if (!field.omitEmpty() || (value != null && field.type().name().startsWith("*"))) {
              decoded.put(field.name(), value);
            } else {
              decoded.putIfAny(field.name(), value);
            }
          }
          return Collections.unmodifiableMap(decoded.build());
        };
    return new GoType(name, decoder.decode(Map.of(), new Place(bare, "")), decoder);
  }

  GoType pointer() {
    return new GoType("*" + name, null, decoder);
  }

  GoType list() {
    return new GoType(
        "[]" + name,
        null,
        (json, place) ->
            json instanceof List<?> items
                ? items.stream().map(item -> decode(item, place)).toList()
                : null);
  }

  /** Returns an array type. Go drops surplus elements and fills in missing ones. */
  GoType array(int length) {
    return new GoType(
        "[" + length + "]" + name,
        Collections.nCopies(length, zero),
        (json, place) ->
            json instanceof List<?> items
                ? IntStream.range(0, length)
                    .mapToObj(i -> decode(i < items.size() ? items.get(i) : null, place))
                    .toList()
                : null);
  }

  /** Returns a map from strings to this type. */
  GoType map(String mapName) {
    return new GoType(
        mapName,
        null,
        (json, place) -> {
          if (!(json instanceof Map<?, ?> object)) {
            return null;
          }
          var decoded = new TreeMap<String, Object>();
          object.forEach((key, value) -> decoded.put(key.toString(), decode(value, place)));
          return decoded;
        });
  }

  /** Returns a field of this type. */
  Field as(String field) {
    return new Field(field, this, false);
  }

  /** Returns a field of this type that is omitted if it is empty. */
  Field ifAny(String field) {
    return new Field(field, this, true);
  }

  /**
   * Decodes a struct.
   *
   * @throws JsonException if a value has the wrong type
   */
  Map<String, Object> read(Object json) {
    return new JsonView((Map<?, ?>) decode(json, new Place("", ""))).copy();
  }

  private Object decode(Object json, Place place) {
    if (json == null) {
      return zero;
    }
    Object decoded = decoder.decode(json, place);
    if (decoded != null) {
      return decoded;
    }
    boolean outOfRange = json instanceof Number && decoder.decode(0L, place) != null;
    throw new JsonException(
        "json: cannot unmarshal %s into Go %s of type %s"
            .formatted(
                outOfRange ? "number " + json : JsonFields.kind(json),
                place.path().isEmpty()
                    ? "value"
                    : "struct field " + place.struct() + "." + place.path(),
                name.replaceFirst("^\\*", "")));
  }
}
