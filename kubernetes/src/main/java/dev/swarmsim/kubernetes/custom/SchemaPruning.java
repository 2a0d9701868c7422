package dev.swarmsim.kubernetes.custom;

import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.DeducedTypes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Drops the fields that an OpenAPI schema does not have, and fills in its defaults. */
public final class SchemaPruning {
  private static final List<String> OF_EVERY_OBJECT = List.of("apiVersion", "kind", "metadata");

  private static final int MAX_DEFAULT_BYTES = 3 << 19;

  private SchemaPruning() {}

  /**
   * Returns an object without unknown fields, and without nulls where the schema allows none.
   *
   * @param unknown receives the path of each unknown field
   */
  public static Tree pruned(Tree schema, Tree object, Consumer<String> unknown) {
    return (Tree)
        pruned(schema.put("x-kubernetes-embedded-resource", true), object, "", false, unknown);
  }

  private static Object pruned(
      Tree schema, Object value, String path, boolean inOpenList, Consumer<String> unknown) {
    boolean open =
        inOpenList
            || schema.flag("x-kubernetes-preserve-unknown-fields")
            || schema.flag("additionalProperties");
    if (value instanceof List<?> items) {
      return IntStream.range(0, items.size())
          .mapToObj(
              i -> pruned(schema.tree("items"), items.get(i), path + "[" + i + "]", open, unknown))
          .toList();
    }
    if (!(value instanceof Tree tree)) {
      return value;
    }
    return tree.mapValues((key, inner) -> {
      Tree own = DeducedTypes.schemaOf(schema, key);
      String innerPath = path.isEmpty() ? key : path + "." + key;
      if (schema.flag("x-kubernetes-embedded-resource") && OF_EVERY_OBJECT.contains(key)) {
        return inner;
      } else if (!own.isEmpty()) {
        return inner == Tree.Null.NULL && !own.flag("nullable")
            ? null
            : pruned(own, inner, innerPath, false, unknown);
      } else if (!open) {
        unknown.accept(innerPath);
      }
      return open ? inner : null;
    });
  }

  /**
   * Returns a value with the defaults of all objects that it has, or throws an {@link ApiError} as
   * soon as those alone are more than etcd stores.
   */
  public static Object withDefaults(Tree schema, Object value) {
    return new Defaulting().apply(schema, value);
  }

  private static final class Defaulting {
    private final Map<Tree, Tree> defaultsOf = new LinkedHashMap<>();
    private long room = MAX_DEFAULT_BYTES;

    Object apply(Tree schema, Object value) {
      if (schema.isEmpty()) {
        return value;
      } else if (value instanceof List<?> items) {
        return items.stream().map(item -> apply(schema.tree("items"), item)).toList();
      }
      if (!(value instanceof Tree tree)) {
        return value;
      }
      Tree added =
          defaultsOf
              .computeIfAbsent(
                  schema.tree("properties"),
                  all ->
                      all.mapValues(
                          (_, own) -> own instanceof Tree field ? field.get("default") : null))
              .mapValues((key, standard) -> tree.get(key) == null ? standard : null);
      room -= added.toString().length() - "{}".length();
      if (room < 0) {
        throw new ApiError(
            413,
            "RequestEntityTooLarge",
            "Request entity too large: the defaults of its schema make the object larger than"
                + " etcd's limit of 1.5 MiB");
      }
      return added
          .putAll(tree)
          .mapValues((key, inner) -> apply(DeducedTypes.schemaOf(schema, key), inner));
    }
  }
}
