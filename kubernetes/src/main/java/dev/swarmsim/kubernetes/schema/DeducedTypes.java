package dev.swarmsim.kubernetes.schema;

import dev.swarmsim.kubernetes.object.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Derives a type for versions of a custom resource, so that field ownership works as for any kind.
 * Objects are divided by key. A list is divided only if its schema says {@code map} or {@code set}.
 */
public final class DeducedTypes {
  /** The element of a field that holds any JSON, and is owned as a whole. */
  static final String ANY = "any";

  private static final Tree KEEPS_ZERO = Tree.of("pointer", "");

  private DeducedTypes() {}

  /** Returns a type with all fields of some objects, which follow an OpenAPI schema. */
  public static SchemaType of(Tree schema, List<Tree> objects) {
    SchemaType type =
        ofObjects(
            schema,
            objects.stream()
                .map(one -> one.without("kind").without("apiVersion").without("metadata"))
                .toList());
    type.add(
        new SchemaField("metadata", "", SchemaField.Arity.ONE, "ObjectMeta", Tree.EMPTY, null));
    return type;
  }

  /** Returns the schema of a field of an object; empty if it has none. */
  public static Tree schemaOf(Tree schema, String field) {
    return schema.tree("properties").get(field) instanceof Tree own
        ? own
        : schema.tree("additionalProperties");
  }

  private static SchemaType ofObjects(Tree schema, List<?> objects) {
    var values = new TreeMap<String, List<Object>>();
    objects.forEach(object ->
        ((Tree) object)
            .forEach(
                (key, value) -> values.computeIfAbsent(key, _ -> new ArrayList<>()).add(value)));
    var type = new SchemaType("", "", schema.text("x-kubernetes-map-type").equals("atomic"));
    values.forEach((name, found) -> type.add(field(name, schemaOf(schema, name), found)));
    return type;
  }

  private static SchemaField field(String name, Tree schema, List<Object> values) {
    if (values.stream().allMatch(Tree.class::isInstance)) {
      return new SchemaField(
          name, "", SchemaField.Arity.ONE, "", KEEPS_ZERO, ofObjects(schema, values));
    } else if (values.stream().allMatch(List.class::isInstance)) {
      List<?> items = values.stream().flatMap(list -> ((List<?>) list).stream()).toList();
      List<String> keys = schema.texts("x-kubernetes-list-map-keys");
      String listType = schema.text("x-kubernetes-list-type");
      if (listType.equals("map")
          && items.stream()
              .allMatch(item -> item instanceof Tree tree && tree.keys().containsAll(keys))) {
        return new SchemaField(
            name,
            "",
            SchemaField.Arity.LIST,
            "",
            KEEPS_ZERO.put("keys", String.join(",", keys)),
            ofObjects(schema.tree("items"), items));
      } else if (listType.equals("set")
          && items.stream().noneMatch(item -> item instanceof Tree || item == Tree.Null.NULL)) {
        return new SchemaField(
            name, "", SchemaField.Arity.LIST, ANY, KEEPS_ZERO.put("keys", ""), null);
      }
    }
    return new SchemaField(name, "", SchemaField.Arity.ONE, ANY, KEEPS_ZERO, null);
  }
}
