package dev.swarmsim.kubernetes.patch;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.SchemaField;
import dev.swarmsim.kubernetes.schema.SchemaType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Computes the patch between two objects, and recognizes patches that have a shorter command. */
public final class PatchForms {
  private PatchForms() {}

  /** Returns a merge patch (RFC 7386), which repeats each changed list as a whole. */
  public static Tree merge(Tree before, Tree after) {
    return difference(null, before, after);
  }

  /** Returns a strategic patch; empty if it would need directives, as for a removed item. */
  public static Optional<Tree> strategic(SchemaType type, Tree before, Tree after) {
    Tree patch = difference(type, before, after);
    Tree patched = MergePatch.strategic(type, before, MergePatch.interpreted(type, before, patch));
    return patched.equals(after) ? Optional.of(patch) : Optional.empty();
  }

  private static Tree difference(SchemaType type, Tree before, Tree after) {
    return before
        .putAll(after)
        .mapValues((key, _) ->
            change(type == null ? null : type.field(key), before.get(key), after.get(key)));
  }

  /** Returns the value of one field in a patch; null if it is unchanged. */
  private static Object change(SchemaField field, Object before, Object after) {
    SchemaType type = field == null ? null : field.type();
    if (Objects.equals(before, after)) {
      return null;
    } else if (before instanceof Tree old && after instanceof Tree changed) {
      return difference(type, old, changed);
    } else if (type != null
        && field.mergeKey().isPresent()
        && before instanceof List<?> old
        && after instanceof List<?> items
        && old.size() == items.size()) {
      String key = field.mergeKey().get();
      var changes = new ArrayList<Tree>();
      for (int i = 0; i < items.size(); i++) {
        if (change(field, old.get(i), items.get(i)) instanceof Tree changed) {
          changes.add(changed.put(key, ((Tree) items.get(i)).get(key)));
        }
      }
      return changes;
    }
    return after == null ? Tree.Null.NULL : after;
  }

  public static boolean setsOnly(Tree patch, String path) {
    return patch.has(path) && patch.equals(Tree.EMPTY.with(path, patch.at(path)));
  }

  /**
   * Returns the arguments of {@code set image}; none if a strategic patch changes anything else.
   */
  public static List<String> images(ApiKind kind, Tree stored, Tree patch) {
    String spec = kind == ApiKind.POD ? "spec" : "spec.template.spec";
    String containers = spec + ".containers";
    String order = spec + ".$setElementOrder/containers";
    if (kind == ApiKind.CUSTOM
        || kind == ApiKind.REPLICATION_CONTROLLER
        || !setsOnly(patch.without(order), containers)) {
      return List.of();
    }
    List<Tree> names =
        stored.trees(containers).stream().map(one -> Tree.of("name", one.get("name"))).toList();
    var images = new ArrayList<String>();
    for (Tree container : patch.trees(containers)) {
      if (container.text("image").isEmpty() || !names.contains(container.without("image"))) {
        return List.of();
      }
      images.add(container.text("name") + "=" + container.text("image"));
    }
    return !patch.has(order) || patch.trees(order).equals(names) ? images : List.of();
  }
}
