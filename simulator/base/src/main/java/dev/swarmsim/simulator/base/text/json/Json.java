package dev.swarmsim.simulator.base.text.json;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Parses and writes JSON as trees of ordered maps, lists, strings, numbers ({@code Long} for
 * integers that fit, otherwise {@code BigDecimal}), booleans and null.
 */
public final class Json {
  private static final String INDENT = "    ";

  private static final Builder PLAIN = new Builder() {};

  private final StringBuilder text = new StringBuilder();
  private final String indent;
  private final boolean escapeHtml;

  /**
   * A subtree that is already serialized.
   *
   * @param json one value on one line, as {@link #compact} writes it
   */
  public record Written(String json) {}

  /** Makes the values that a parser returns, the inner ones first. By default, plain ones. */
  public interface Builder {
    /** Returns a key or a string. */
    default String text(String text) {
      return text;
    }

    /** Returns an object of alternating keys and values. A key may repeat, and a value be null. */
    default Object object(List<Object> fields) {
      var map = new LinkedHashMap<Object, Object>();
      for (int i = 0; i < fields.size(); i += 2) {
        map.put(fields.get(i), fields.get(i + 1));
      }
      return map;
    }

    /** Returns an array. */
    default Object list(List<Object> items) {
      return items;
    }
  }

  private Json(String indent, boolean escapeHtml) {
    this.indent = indent;
    this.escapeHtml = escapeHtml;
  }

  /**
   * Parses one value and ignores trailing text, as dockerd does.
   *
   * @throws JsonException if the text is not JSON
   */
  public static Object parse(String text) {
    return new JsonParser(text, PLAIN).value();
  }

  /**
   * Parses one value, which only whitespace may follow.
   *
   * @throws JsonException if the text is not exactly one JSON value
   */
  public static Object parseWhole(String text) {
    return parseWhole(text, PLAIN);
  }

  /** Like {@link #parseWhole(String)}, into another representation. */
  public static Object parseWhole(String text, Builder builder) {
    var parser = new JsonParser(text, builder);
    Object value = parser.value();
    parser.end();
    return value;
  }

  /** Serializes without whitespace, as in API responses. */
  public static String compact(Object value) {
    return new Json(null, false).whole(value);
  }

  /** Serializes a subtree once, for reuse in other trees. */
  public static Written written(Object value) {
    return new Written(compact(value));
  }

  /** Like {@link #compact}, but escapes {@code < > &}, as docker's {@code json} format does. */
  public static String escaped(Object value) {
    return new Json(null, true).whole(value);
  }

  /** Serializes with an indent of four spaces, as {@code docker inspect} does. */
  public static String pretty(Object value) {
    return pretty(value, INDENT);
  }

  /** Serializes with the given indent. */
  public static String pretty(Object value, String indent) {
    return new Json(indent, false).whole(value);
  }

  private String whole(Object value) {
    write(value, indent == null ? null : "\n");
    return text.toString();
  }

  /**
   * Writes one value.
   *
   * @param newline the line break and indent of this level; null for compact output
   */
  private void write(Object value, String newline) {
    switch (value) {
      case null -> text.append("null");
      case String string -> quote(string);
      case Map<?, ?> map -> writeMap(map, newline);
      case List<?> list -> writeList(list, newline);
      case Written known -> text.append(known.json());
      case Float number -> text.append(plain(number));
      default -> text.append(value);
    }
  }

  private void writeMap(Map<?, ?> map, String newline) {
    String inner = newline == null ? null : newline + indent;
    text.append('{');
    Iterator<? extends Map.Entry<?, ?>> entries = map.entrySet().iterator();
    while (entries.hasNext()) {
      Map.Entry<?, ?> entry = entries.next();
      breakLine(inner);
      quote(entry.getKey().toString());
      text.append(newline == null ? ":" : ": ");
      write(entry.getValue(), inner);
      text.append(entries.hasNext() ? "," : "");
    }
    if (!map.isEmpty()) {
      breakLine(newline);
    }
    text.append('}');
  }

  private void writeList(List<?> list, String newline) {
    String inner = newline == null ? null : newline + indent;
    text.append('[');
    Iterator<?> items = list.iterator();
    while (items.hasNext()) {
      breakLine(inner);
      write(items.next(), inner);
      text.append(items.hasNext() ? "," : "");
    }
    if (!list.isEmpty()) {
      breakLine(newline);
    }
    text.append(']');
  }

  private void breakLine(String newline) {
    if (newline != null) {
      text.append(newline);
    }
  }

  private static String plain(float number) {
    return number == Math.rint(number) ? Long.toString((long) number) : Float.toString(number);
  }

  private void quote(String string) {
    text.append('"');
    for (int i = 0; i < string.length(); i++) {
      char next = string.charAt(i);
      switch (next) {
        case '"' -> text.append("\\\"");
        case '\\' -> text.append("\\\\");
        case '\n' -> text.append("\\n");
        case '\r' -> text.append("\\r");
        case '\t' -> text.append("\\t");
        case '<', '>', '&' -> append(next, escapeHtml);
        default -> append(next, next < ' ' || next == '\u2028' || next == '\u2029');
      }
    }
    text.append('"');
  }

  private void append(char next, boolean escaped) {
    if (escaped) {
      text.append("\\u%04x".formatted((int) next));
    } else {
      text.append(next);
    }
  }
}
