package dev.swarmsim.simulator.base.template;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Template data with a fixed set of fields. An unknown field is an error, whereas a map prints
 * {@code <no value>}.
 *
 * @param type the Go type name, for error messages
 * @param fields the values; a {@link Method} takes arguments
 */
public record Struct(String type, Map<String, Object> fields) {
  /** A callable field, such as {@code .Label "zone"}. {@code json} omits it. */
  @FunctionalInterface
  public interface Method {
    /** Calls the method. */
    Object call(List<Object> arguments);
  }

  /** Returns the type for error messages; docker passes named types as pointers. */
  String goType() {
    return type.startsWith("struct ") ? type : "*" + type;
  }

  /** Returns the fields that {@code json} writes. */
  Map<String, Object> tree() {
    Map<String, Object> tree = new LinkedHashMap<>(fields);
    tree.values().removeIf(Method.class::isInstance);
    return tree;
  }
}
