package dev.swarmsim.server;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Validates a JSON tree against a Swagger 2.0 schema: types, required and undescribed properties,
 * enumerations, formats, bounds, and null where it is not allowed.
 *
 * <p>No library is used, because of the dialect: {@code x-nullable} decides about null, {@code
 * dateTime} is a format, and a property that no part of an {@code allOf} describes must be
 * reported, which JSON Schema validators do not do for drafts as old as Swagger's.
 */
final class SchemaCheck {
  private static final BigInteger UINT64 = BigInteger.ONE.shiftLeft(64);

  private final ApiDescription description;
  private final TreeSet<String> problems = new TreeSet<>();

  private SchemaCheck(ApiDescription description) {
    this.description = description;
  }

  /**
   * Returns the errors of a tree, each once: {@code $.Spec.Name is no string}, with {@code []} for
   * any place in a list and {@code {}} for any key of a map.
   */
  static List<String> problems(ApiDescription description, Map<?, ?> schema, Object tree) {
    var check = new SchemaCheck(description);
    check.check("$", schema, tree);
    return List.copyOf(check.problems);
  }

  private void check(String where, Map<?, ?> schema, Object value) {
    FlatSchema flat = FlatSchema.of(description, schema);
    if (value == null) {
      if (!flat.nullable()) {
        problems.add(where + " is null");
      }
      return;
    }
    switch (flat.type()) {
      case "object" -> object(where, flat, value);
      case "array" -> array(where, flat, value);
      case "string" -> string(where, flat, value);
      case "integer" -> integer(where, flat, value);
      case "number" -> expect(value instanceof Number, where, "is no number");
      case "boolean" -> expect(value instanceof Boolean, where, "is no boolean");
      case "" -> {}
      default -> problems.add(where + " has a schema of unknown type " + flat.type());
    }
  }

  private void object(String where, FlatSchema flat, Object value) {
    if (!(value instanceof Map<?, ?> map)) {
      problems.add(where + " is no object");
      return;
    }
    for (String name : flat.required()) {
      expect(map.containsKey(name), where + "." + name, "is missing");
    }
    Object others = flat.get("additionalProperties");
    map.forEach((key, inner) -> {
      Map<?, ?> schema = flat.properties().get(String.valueOf(key));
      if (schema != null) {
        check(where + "." + key, schema, inner);
      } else if (others instanceof Map<?, ?> other) {
        check(where + ".{}", other, inner);
      } else {
        boolean free = flat.properties().isEmpty() || Boolean.TRUE.equals(others);
        expect(free, where + "." + key, "is not described");
      }
    });
  }

  private void array(String where, FlatSchema flat, Object value) {
    if (!(value instanceof List<?> list)) {
      problems.add(where + " is no array");
      return;
    }
    if (flat.get("items") instanceof Map<?, ?> items) {
      list.forEach(inner -> check(where + "[]", items, inner));
    }
  }

  private void string(String where, FlatSchema flat, Object value) {
    if (!(value instanceof String text)) {
      problems.add(where + " is no string");
      return;
    }
    if (!flat.texts().isEmpty()) {
      expect(flat.texts().contains(text), where, "is \"" + text + "\", none of " + flat.texts());
    }
    if (flat.get("pattern") instanceof String pattern) {
      expect(Pattern.compile(pattern).matcher(text).find(), where, "is not as " + pattern);
    }
    if (flat.get("format") instanceof String format
        && (format.equals("dateTime") || format.equals("date-time"))) {
      expect(isTime(text), where, "is \"" + text + "\", no time of RFC 3339");
    }
  }

  private static boolean isTime(String text) {
    try {
      OffsetDateTime.parse(text);
      return true;
    } catch (DateTimeException malformed) {
      return false;
    }
  }

  private void integer(String where, FlatSchema flat, Object value) {
    if (!(value instanceof Number number)) {
      problems.add(where + " is no integer");
      return;
    }
    BigInteger whole;
    try {
      whole = new BigDecimal(number.toString()).toBigIntegerExact();
    } catch (ArithmeticException broken) {
      problems.add(where + " is no integer");
      return;
    }
    if (flat.get("format") instanceof String format) {
      expect(fits(whole, format), where, "is no " + format);
    }
    if (flat.get("minimum") instanceof Number least) {
      expect(whole.longValue() >= least.longValue(), where, "is below " + least);
    }
    if (flat.get("maximum") instanceof Number max) {
      expect(whole.longValue() <= max.longValue(), where, "is above " + max);
    }
  }

  private static boolean fits(BigInteger whole, String format) {
    return switch (format) {
      case "uint8" -> whole.signum() >= 0 && whole.bitLength() <= 8;
      case "uint16" -> whole.signum() >= 0 && whole.bitLength() <= 16;
      case "uint32" -> whole.signum() >= 0 && whole.bitLength() <= 32;
      case "uint64" -> whole.signum() >= 0 && whole.compareTo(UINT64) < 0;
      case "int64" -> whole.bitLength() < 64;
      default -> true;
    };
  }

  private void expect(boolean holds, String where, String problem) {
    if (!holds) {
      problems.add(where + " " + problem);
    }
  }
}
