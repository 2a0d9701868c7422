package dev.swarmsim.kubernetes.schema;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.object.TreeJson;
import java.util.List;

/**
 * Writes an object as the API server does: in the order of its type, and with the zero values that
 * Go never omits.
 */
public final class TreeEncoder {
  private TreeEncoder() {}

  /**
   * Appends an object as JSON.
   *
   * @param withKind false for an item of a list, which has no {@code kind} and {@code apiVersion}
   */
  public static void write(SchemaType type, Tree object, boolean withKind, StringBuilder text) {
    text.append('{');
    if (withKind) {
      TreeJson.write(object.get("kind"), TreeJson.key("kind", text));
      TreeJson.write(object.get("apiVersion"), TreeJson.key("apiVersion", text));
    }
    for (SchemaField field : type.fields()) {
      Object value = valueOf(object, field);
      if (value != null) {
        writeValue(field, value, TreeJson.key(field.name(), text));
      }
    }
    text.append('}');
  }

  private static void writeValue(SchemaField field, Object value, StringBuilder text) {
    SchemaType type = field.type();
    if (type != null && field.arity() == SchemaField.Arity.MAP && value instanceof Tree map) {
      text.append('{');
      map.forEach((key, item) -> write(type, (Tree) item, false, TreeJson.key(key, text)));
      text.append('}');
    } else if (type != null && value instanceof Tree tree) {
      write(type, tree, false, text);
    } else if (type != null && value instanceof List<?> items) {
      text.append('[');
      // A stateful set's claim templates are whole objects.
      boolean whole = type.name().equals("PersistentVolumeClaim");
      items.forEach(item ->
          write(
              type,
              whole ? ApiKind.CLAIM.typed((Tree) item) : (Tree) item,
              whole,
              TreeJson.separate(text)));
      text.append(']');
    } else {
      TreeJson.write(value, text);
    }
  }

  /** Returns an object as clients see it, which is what a JSON patch refers to. */
  public static Tree expanded(SchemaType type, Tree object) {
    Tree whole = object;
    for (SchemaField field : type.fields()) {
      whole = whole.put(field.name(), valueOf(object, field));
      if (field.type() != null
          && field.arity() != SchemaField.Arity.MAP
          && whole.get(field.name()) != Tree.Null.NULL) {
        whole = whole.edit(field.name(), inner -> expanded(field.type(), inner));
      }
    }
    return whole;
  }

  private static Object valueOf(Tree object, SchemaField field) {
    Object value = object.get(field.name());
    if (value != null || !field.flags().has("always")) {
      return value;
    }
    return field.arity() == SchemaField.Arity.ONE
            && !field.isPointer()
            && !field.element().endsWith("Time")
        ? zero(field)
        : Tree.Null.NULL;
  }

  /** Returns Go's zero value for an element of a field. */
  public static Object zero(SchemaField field) {
    return switch (field.element()) {
      case "string", "bytes", "Time", "MicroTime" -> "";
      case "bool" -> false;
      case "int32", "int64", "IntOrString" -> 0L;
      case "Quantity" -> "0";
      default -> Tree.EMPTY;
    };
  }
}
