package dev.swarmsim.kubernetes.schema;

import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks a tree against its type, and returns its normal form.
 *
 * <p>The normal form has no unknown field, no null, no empty list or map, and no zero value except
 * in a pointer field. Quantities and dates are canonical. Two objects that Kubernetes cannot tell
 * apart are therefore equal trees.
 */
public final class TreeDecoder {
  private static final Pattern NOT_BASE64 = Pattern.compile("[^A-Za-z0-9+/=\r\n]");

  /** The most unknown fields that are reported. */
  public static final int MAX_UNKNOWN = 100;

  private final List<String> unknown = new ArrayList<>();
  private final Deque<Object> path = new ArrayDeque<>();
  private final boolean keepsZeros;
  private boolean requiresMicros;

  /**
   * Creates a decoder for one request.
   *
   * @param keepsZeros whether to keep zero values, nulls and the spelling of quantities, because
   *     the fields that an applied configuration mentions matter
   */
  public TreeDecoder(boolean keepsZeros) {
    this.keepsZeros = keepsZeros;
  }

  /** Rejects a {@code MicroTime} without exactly six decimals, as an API server does. */
  public void requireMicros() {
    requiresMicros = true;
  }

  /** Returns the normal form of a tree that our own code has built. */
  public static Tree normal(SchemaType type, Tree tree) {
    var decoder = new TreeDecoder(false);
    Tree normal = decoder.decode(type, tree);
    if (!decoder.unknown.isEmpty()) {
      throw new IllegalStateException(type.name() + " has no fields " + decoder.unknown);
    }
    return normal;
  }

  /** Returns the paths of the fields that were dropped because the type has none of that name. */
  public List<String> unknownFields() {
    return List.copyOf(unknown);
  }

  /**
   * Returns the normal form.
   *
   * @throws IllegalArgumentException with Go's message, if a value has the wrong type
   */
  public Tree decode(SchemaType type, Tree tree) {
    if (tree.isNormalFor(type)) {
      return tree;
    }
    Tree normal = tree.mapValues((key, value) -> field(type, key, value));
    if (!keepsZeros && !normal.isEmpty()) {
      normal.markNormal(type);
    }
    return normal;
  }

  private Object field(SchemaType owner, String key, Object value) {
    SchemaField field = owner.field(key);
    path.addLast(key);
    Object normal = null;
    if (field != null) {
      boolean keepsNull = keepsZeros && field.isAtomic() && !owner.name().equals("ObjectMeta");
      normal = value != Tree.Null.NULL ? value(owner, field, value) : keepsNull ? value : null;
    } else if ((key.equals("kind") || key.equals("apiVersion"))
        && owner.field("metadata") != null) {
      normal = path.size() == 1 ? value : null;
    } else if (unknown.size() < MAX_UNKNOWN) {
      unknown.add(where(true));
    }
    path.removeLast();
    boolean zero =
        isZero(normal)
            || ("0".equals(normal) && field != null && field.element().equals("Quantity"));
    return field != null && !keepsZeros && !field.isPointer() && zero ? null : normal;
  }

  private static boolean isZero(Object value) {
    return switch (value) {
      case null -> true;
      case String text -> text.isEmpty();
      case Long number -> number == 0;
      case Boolean flag -> !flag;
      case Tree tree -> tree.isEmpty();
      case List<?> list -> list.isEmpty();
      default -> false;
    };
  }

  private Object value(SchemaType owner, SchemaField field, Object value) {
    return switch (field.arity()) {
      case ONE -> element(owner, field, value);
      case MAP -> {
        if (!(value instanceof Tree map)) {
          throw mismatch(owner, value, "map[string]" + goType(field));
        }
        yield map.mapValues((_, item) ->
            field.element().equals("Quantity") && !keepsZeros
                ? inThousandths(element(owner, field, item).toString())
                : element(owner, field, item));
      }
      case LIST -> {
        if (!(value instanceof List<?> list)) {
          throw mismatch(owner, value, "[]" + goType(field));
        }
        var items = new ArrayList<Object>(list.size());
        boolean changed = false;
        for (Object item : list) {
          path.addLast(items.size());
          items.add(element(owner, field, item));
          changed |= !Tree.same(item, items.getLast());
          path.removeLast();
        }
        yield changed ? List.copyOf(items) : list;
      }
    };
  }

  private Object element(SchemaType owner, SchemaField field, Object given) {
    Object value = given == Tree.Null.NULL ? TreeEncoder.zero(field) : given;
    Object normal =
        switch (field.element()) {
          case "string" -> value instanceof String ? value : null;
          case "bool" -> value instanceof Boolean ? value : null;
          case "int64" -> value instanceof Long ? value : null;
          case "int32" -> int32(value);
          case "IntOrString" -> value instanceof String ? value : int32(value);
          case "bytes" -> value instanceof String text ? base64(text) : null;
          case "Quantity" -> {
            Quantity amount =
                Quantity.parse(value.toString().isEmpty() ? "none" : value.toString().strip());
            yield keepsZeros ? value : amount.toString();
          }
          case "Time", "MicroTime" ->
              value instanceof String text ? time(text, field.element()) : null;
          case "RawExtension", "FieldsV1" ->
              value instanceof Tree ? Tree.requireShallow(value) : null;
          case DeducedTypes.ANY -> value;
          default -> value instanceof Tree tree ? decode(field.type(), tree) : null;
        };
    if (normal == null) {
      throw mismatch(owner, value, goType(field));
    }
    return normal;
  }

  /** Kubernetes rounds the amount of a resource up to a thousandth. */
  private static String inThousandths(String amount) {
    return amount.endsWith("u") || amount.endsWith("n")
        ? Quantity.ofMillis(Quantity.parse(amount).millis()).toString()
        : amount;
  }

  private static Object int32(Object value) {
    return value instanceof Long number && number == number.intValue() ? value : null;
  }

  private static String base64(String text) {
    Matcher illegal = NOT_BASE64.matcher(text);
    String plain = text.replace("\n", "").replace("\r", "");
    int padding = plain.indexOf('=');
    int wrong = illegal.find() ? illegal.start() : -1;
    if (wrong < 0
        && (plain.length() % 4 != 0
            || (padding >= 0 && !plain.substring(padding).matches("==?")))) {
      wrong = padding >= 0 ? padding : plain.length() / 4 * 4;
    }
    if (wrong >= 0) {
      throw new IllegalArgumentException("illegal base64 data at input byte " + wrong);
    }
    return plain;
  }

  private String time(String text, String type) {
    try {
      if (Times.isCanonical(text, type.equals("MicroTime"))) {
        return text;
      }
      Instant time = OffsetDateTime.parse(text).toInstant();
      if (requiresMicros && type.equals("MicroTime")) {
        checkMicros(text);
      }
      return type.equals("Time")
          ? time.truncatedTo(ChronoUnit.SECONDS).toString()
          : Times.formatMicros(time);
    } catch (DateTimeException malformed) {
      throw new IllegalArgumentException(
          "parsing time \"%s\" as \"2006-01-02T15:04:05Z07:00\": cannot parse \"%1$s\" as \"2006\""
              .formatted(text),
          malformed);
    }
  }

  private static void checkMicros(String text) {
    String rest = text.replaceFirst("^[^T]*T[0-9:]*", "");
    if (!rest.matches("\\.[0-9]{6}[^0-9].*")) {
      boolean longer = rest.matches("\\.[0-9]{7}.*");
      throw new IllegalArgumentException(
          "parsing time \"%s\" as \"2006-01-02T15:04:05.000000Z07:00\": cannot parse \"%s\" as \"%s\""
              .formatted(text, longer ? rest.substring(7) : rest, longer ? "Z07:00" : ".000000"));
    }
  }

  private static String goType(SchemaField field) {
    return switch (field.element()) {
      case "bytes" -> "[]uint8";
      case "IntOrString" -> "int32";
      case "Time", "MicroTime" -> "string";
      default -> field.type() == null ? field.element() : "v1." + field.type().name();
    };
  }

  private IllegalArgumentException mismatch(SchemaType owner, Object value, String expected) {
    String found =
        switch (value) {
          case String text -> "string";
          case Boolean flag -> "bool";
          case Tree tree -> "object";
          case List<?> list -> "array";
          default -> expected.startsWith("int") ? "number " + value : "number";
        };
    return new IllegalArgumentException(
        "json: cannot unmarshal %s into Go struct field %s.%s of type %s"
            .formatted(found, owner.name(), where(false), expected));
  }

  private String where(boolean withIndexes) {
    var text = new StringBuilder();
    for (Object step : path) {
      if (step instanceof String key) {
        text.append(text.isEmpty() ? "" : ".").append(key);
      } else if (withIndexes) {
        text.append('[').append(step).append(']');
      }
    }
    return text.toString();
  }
}
