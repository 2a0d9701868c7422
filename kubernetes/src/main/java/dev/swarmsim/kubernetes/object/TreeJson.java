package dev.swarmsim.kubernetes.object;

import java.util.List;

/** Writes the values of a {@link Tree} as JSON. */
public final class TreeJson {
  private TreeJson() {}

  public static String of(Object value) {
    var text = new StringBuilder();
    write(value, text);
    return text.toString();
  }

  /** Like {@link #of}, but escapes {@code < > &}, as Go's {@code encoding/json} does. */
  public static String escaped(Object value) {
    return escapeHtml(of(value));
  }

  /** Like {@link #escaped}, with four spaces for each level and a final line break. */
  public static String indented(Object value) {
    var text = new StringBuilder();
    write(value, text, "\n");
    return escapeHtml(text.append('\n').toString());
  }

  private static String escapeHtml(String json) {
    return json.replace("<", "\\u003c").replace(">", "\\u003e").replace("&", "\\u0026");
  }

  /** Appends a value without whitespace. */
  public static void write(Object value, StringBuilder text) {
    write(value, text, "");
  }

  /** The newline is the line break and indent of this level; empty for compact output. */
  private static void write(Object value, StringBuilder text, String newline) {
    String inner = newline.isEmpty() ? "" : newline + "    ";
    switch (value) {
      case null -> text.append("null");
      case Tree.Null none -> text.append("null");
      case String string -> quote(string, text);
      case Tree tree -> {
        text.append('{');
        tree.forEach((key, field) -> {
          quote(key, separate(text).append(inner));
          write(field, text.append(inner.isEmpty() ? ":" : ": "), inner);
        });
        text.append(tree.isEmpty() ? "" : newline).append('}');
      }
      case List<?> list -> {
        text.append('[');
        list.forEach(item -> write(item, separate(text).append(inner), inner));
        text.append(list.isEmpty() ? "" : newline).append(']');
      }
      default -> text.append(value);
    }
  }

  /** Appends the key of the next field of an open object. */
  public static StringBuilder key(String key, StringBuilder text) {
    quote(key, separate(text));
    return text.append(':');
  }

  /** Appends a comma, unless an object or a list has just been opened. */
  public static StringBuilder separate(StringBuilder text) {
    char last = text.charAt(text.length() - 1);
    return last == '{' || last == '[' ? text : text.append(',');
  }

  private static void quote(String string, StringBuilder text) {
    text.append('"');
    for (int i = 0; i < string.length(); i++) {
      char next = string.charAt(i);
      switch (next) {
        case '"', '\\' -> text.append('\\').append(next);
        case '\n' -> text.append("\\n");
        case '\t' -> text.append("\\t");
        default -> {
          if (next < ' ') {
            text.append("\\u%04x".formatted((int) next));
          } else {
            text.append(next);
          }
        }
      }
    }
    text.append('"');
  }
}
