package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.SchemaField;
import dev.swarmsim.kubernetes.schema.SchemaTable;
import dev.swarmsim.kubernetes.schema.SchemaType;
import java.util.List;
import java.util.function.UnaryOperator;

/** Rewrites the scalar fields of an object by their types, wherever these are nested. */
final class SchemaWalk {
  /** A change of one field that is a scalar, or a list or a map of scalars. */
  @FunctionalInterface
  interface Change {
    /**
     * Returns the new value; null removes the field.
     *
     * @param holder the tree of the type {@code owner} that has the field
     */
    Object apply(SchemaType owner, Tree holder, SchemaField field, Object value);

    /** Returns the new value of a field that the schema lacks, or has in another shape. */
    default Object unknown(String key, Object value) {
      return value;
    }
  }

  private SchemaWalk() {}

  /** Rewrites an object or a patch, including the template in a controller revision. */
  static Tree rewrite(ApiKind kind, Tree object, Change change) {
    if (kind == ApiKind.CUSTOM) {
      return object.mapValues((key, value) ->
          key.equals("metadata")
              ? nested(SchemaTable.type("ObjectMeta"), key, value, change)
              : change.unknown(key, value));
    }
    Tree changed = rewrite(kind.type(), object, change);
    return kind == ApiKind.CONTROLLER_REVISION
        ? ClusterCollector.withTemplate(
            changed,
            rewrite(SchemaTable.type("PodTemplateSpec"), ClusterCollector.template(object), change))
        : changed;
  }

  private static Object nested(SchemaType type, String key, Object value, Change change) {
    return value instanceof Tree tree ? rewrite(type, tree, change) : change.unknown(key, value);
  }

  private static boolean fits(SchemaField field, Object value) {
    return switch (field.arity()) {
      case ONE -> value != Tree.Null.NULL;
      case LIST -> value instanceof List;
      case MAP -> value instanceof Tree;
    };
  }

  private static Tree rewrite(SchemaType type, Tree tree, Change change) {
    return tree.mapValues((key, value) -> {
      SchemaField field = type.field(key);
      if (field == null || !fits(field, value)) {
        return change.unknown(key, value);
      }
      SchemaType inner = field.type();
      if (inner == null) {
        return change.apply(type, tree, field, value);
      }
      UnaryOperator<Object> each = item -> nested(inner, key, item, change);
      return switch (field.arity()) {
        case ONE -> each.apply(value);
        case LIST -> ((List<?>) value).stream().map(each).toList();
        case MAP -> ((Tree) value).mapValues((_, item) -> each.apply(item));
      };
    });
  }
}
