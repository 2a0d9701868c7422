package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.object.TreeJson;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Divides a custom resource into the fields that a merge patch can set: scalars, empty objects and
 * whole lists. Each has a path, such as {@code spec.tls.secretName}.
 */
final class CustomFields {
  /** Stored in place of the hash of an empty object, which has nothing to hide. */
  static final String EMPTY = "{}";

  private static final Pattern PLAIN_KEY = Pattern.compile("[\\w-]+");

  private CustomFields() {}

  /** Returns the hash of each field, by its path. */
  static SortedMap<String, String> hashes(HiddenValues key, String owner, Tree object) {
    var hashes = new TreeMap<String, String>();
    // Strip the placeholder's prefix, which would mark the whole file as hidden.
    values(object)
        .forEach((path, value) ->
            hashes.put(
                path,
                value.equals(Tree.EMPTY)
                    ? EMPTY
                    : key.placeholder(owner, path, TreeJson.of(value)).split(":", 2)[1]));
    return hashes;
  }

  /** Returns the paths that the {@link LastManifest} had; empty if that is unknown. */
  static Optional<Set<String>> applied(Tree stored) {
    return LastManifest.of(stored).map(manifest -> values(manifest).keySet());
  }

  /** Returns whether a path, or one of its parents, is in a set of paths. */
  static boolean isWithin(String path, Set<String> others) {
    for (int end = path.length(); end > 0; end = path.lastIndexOf('.', end - 1)) {
      if (others.contains(path.substring(0, end))) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether any of the other paths lies below a path. */
  static boolean hasInner(String path, Collection<String> others) {
    return others.stream().anyMatch(other -> other.startsWith(path + "."));
  }

  private static SortedMap<String, Object> values(Tree object) {
    Tree metadata =
        object
            .withAnnotation(LastManifest.ANNOTATION, null)
            .tree("metadata")
            .mapValues((key, value) ->
                key.matches("labels|annotations|finalizers|ownerReferences")
                        && !value.equals(Tree.EMPTY)
                    ? value
                    : null);
    Tree content =
        object
            .put("apiVersion", null)
            .put("kind", null)
            .put("status", null)
            .put("metadata", metadata);
    var values = new TreeMap<String, Object>();
    add("", (Tree) withoutNulls(content), values);
    values.remove("metadata");
    return values;
  }

  private static void add(String prefix, Tree tree, SortedMap<String, Object> values) {
    tree.forEach((key, value) -> {
      String path = prefix + (PLAIN_KEY.matcher(key).matches() ? key : TreeJson.of(key));
      if (value instanceof Tree inner && !inner.isEmpty()) {
        add(path + ".", inner, values);
      } else {
        values.put(path, value);
      }
    });
  }

  /** To a merge patch and to most schemas, a null means that the field is not set. */
  private static Object withoutNulls(Object value) {
    return switch (value) {
      case Tree tree ->
          tree.mapValues((_, inner) -> inner == Tree.Null.NULL ? null : withoutNulls(inner));
      case List<?> items -> items.stream().map(CustomFields::withoutNulls).toList();
      default -> value;
    };
  }
}
