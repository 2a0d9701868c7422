package dev.swarmsim.kubernetes.patch;

import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.SchemaField;
import dev.swarmsim.kubernetes.schema.SchemaType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Applies a merge patch (RFC 7386), or a strategic one.
 *
 * <p>A strategic patch merges those lists item by item for which the schema has a merge key, and
 * has directives that begin with {@code $}.
 */
public final class MergePatch {
  private static final String DIRECTIVE = "$patch";
  private static final String ORDER = "$setElementOrder/";
  private static final String DELETE = "$deleteFromPrimitiveList/";

  private MergePatch() {}

  public static Tree plain(Tree object, Tree patch) {
    var fields = new TreeMap<String, Object>();
    object.forEach(fields::put);
    patch.forEach((key, value) ->
        fields.compute(
            key,
            (_, old) ->
                switch (value) {
                  case Tree.Null none -> null;
                  case Tree inner -> plain(old instanceof Tree tree ? tree : Tree.EMPTY, inner);
                  default -> value;
                }));
    return Tree.from(fields);
  }

  /**
   * Applies a strategic patch.
   *
   * @param type null for a map, and for a field that the schema lacks
   */
  public static Tree strategic(SchemaType type, Tree object, Tree patch) {
    String directive = patch.value(DIRECTIVE);
    if (!directive.matches("|merge|replace|delete")) {
      throw new ApiError(
          500, "", "unknown patch type: %s in map: %s".formatted(directive, inGo(patch)));
    }
    var fields = new TreeMap<String, Object>();
    if (directive.matches("|merge")) {
      object.forEach(fields::put);
    }
    if (patch.get("$retainKeys") instanceof List<?> retained) {
      fields.keySet().retainAll(new LinkedHashSet<>(retained));
    }
    for (String key : directive.equals("delete") ? List.<String>of() : patch.keys()) {
      if (!key.startsWith("$")) {
        fields.compute(
            key, (_, old) -> merged(type == null ? null : type.field(key), old, patch.get(key)));
      }
    }
    patch.forEach((key, value) -> {
      String name = key.substring(key.indexOf('/') + 1);
      if (key.startsWith("$")
          && value instanceof List<?> given
          && fields.get(name) instanceof List<?> items) {
        if (key.startsWith(DELETE)) {
          Set<Object> deleted = new LinkedHashSet<>(given);
          fields.put(name, items.stream().filter(item -> !deleted.contains(item)).toList());
        } else if (key.startsWith(ORDER) && type != null && type.field(name) != null) {
          fields.put(
              name,
              ordered(
                  type.field(name).mergeKey().orElse(""),
                  items,
                  given,
                  object.get(name) instanceof List<?> old ? old : List.of()));
        }
      }
    });
    return Tree.from(fields);
  }

  private static Object merged(SchemaField field, Object old, Object patch) {
    return switch (patch) {
      case Tree.Null none -> null;
      case Tree inner ->
          strategic(
              field == null ? null : field.type(),
              old instanceof Tree tree ? tree : Tree.EMPTY,
              inner);
      case List<?> items when field != null && field.mergeKey().isPresent() ->
          old instanceof List<?> list ? mergedList(field, list, items) : newList(field, items);
      default -> patch;
    };
  }

  /** Returns a list that the object lacks. Items with one key are not merged. */
  private static List<Object> newList(SchemaField field, List<?> patch) {
    return patch.stream()
        .filter(item -> !(item instanceof Tree tree && tree.get(DIRECTIVE) != null))
        .map(item -> item instanceof Tree tree ? strategic(field.type(), Tree.EMPTY, tree) : item)
        .map(Object.class::cast)
        .toList();
  }

  private static List<Object> mergedList(SchemaField field, List<?> old, List<?> patch) {
    String key = field.mergeKey().orElseThrow();
    Tree replace = Tree.of(DIRECTIVE, "replace");
    if (patch.contains(replace)) {
      return patch.stream().filter(item -> !item.equals(replace)).map(Object.class::cast).toList();
    }
    // A list may have several items with one key, as a TCP and a UDP port do. The first is patched.
    var items = new ArrayList<Object>(old);
    Map<Object, Integer> positions = positions(key, old);
    var deleted = new LinkedHashSet<Object>();
    for (Object item : patch) {
      Object id = id(key, item);
      if (item instanceof Tree tree && tree.value(DIRECTIVE).equals("delete")) {
        deleted.add(id);
        continue;
      }
      int position = positions.computeIfAbsent(id, _ -> items.size());
      if (position == items.size()) {
        items.add(Tree.EMPTY);
      }
      items.set(
          position,
          item instanceof Tree tree
                  && id != Tree.Null.NULL
                  && items.get(position) instanceof Tree before
              ? strategic(field.type(), before, tree)
              : item);
    }
    items.removeIf(item -> deleted.contains(id(key, item)));
    return ordered(key, items, patch, old);
  }

  /**
   * Sorts the items that the patch names in its order. Any other goes before such an item only if
   * it stood there in the old list, so a new item comes first.
   */
  private static List<Object> ordered(String key, List<?> items, List<?> order, List<?> old) {
    Map<Object, Integer> given = positions(key, order);
    Map<Object, Integer> before = positions(key, old);
    Deque<Object> named =
        new ArrayDeque<>(
            items.stream()
                .filter(item -> given.containsKey(id(key, item)))
                .sorted(Comparator.comparing(item -> given.get(id(key, item))))
                .toList());
    Deque<Object> others =
        new ArrayDeque<>(items.stream().filter(item -> !given.containsKey(id(key, item))).toList());
    var result = new ArrayList<Object>();
    while (!named.isEmpty() && !others.isEmpty()) {
      boolean otherFirst =
          before.getOrDefault(id(key, others.element()), Integer.MAX_VALUE)
              < before.getOrDefault(id(key, named.element()), -1);
      result.add((otherFirst ? others : named).remove());
    }
    result.addAll(named);
    result.addAll(others);
    return List.copyOf(result);
  }

  private static Map<Object, Integer> positions(String key, List<?> items) {
    var positions = new LinkedHashMap<Object, Integer>();
    for (int i = 0; i < items.size(); i++) {
      positions.putIfAbsent(id(key, items.get(i)), i);
    }
    return positions;
  }

  private static Object id(String key, Object item) {
    if (key.isEmpty() || !(item instanceof Tree tree)) {
      return item;
    }
    if (tree.get(key) == null) {
      throw new ApiError(
          500, "", "map: %s does not contain declared merge key: %s".formatted(inGo(tree), key));
    }
    return tree.get(key);
  }

  /** Formats a value as Go's {@code %v} does. */
  public static String inGo(Object value) {
    return switch (value) {
      case Tree tree ->
          tree.keys().stream()
              .map(key -> key + ":" + inGo(tree.get(key)))
              .collect(Collectors.joining(" ", "map[", "]"));
      case List<?> list ->
          list.stream().map(MergePatch::inGo).collect(Collectors.joining(" ", "[", "]"));
      default -> value.toString();
    };
  }

  /**
   * Returns a strategic patch as Kubernetes reads it. It drops a map that has the directive {@code
   * $patch} where the object has nothing, and it replaces the selector of a disruption budget as a
   * whole.
   */
  public static Tree interpreted(SchemaType type, Tree object, Tree patch) {
    return patch.mapValues((key, value) -> {
      SchemaField field = type == null ? null : type.field(key);
      Object old = object.get(key);
      if (key.startsWith("$")) {
        return value;
      } else if (old == null || old == Tree.Null.NULL) {
        return withoutDirectives(value);
      } else if (value instanceof Tree inner
          && key.equals("selector")
          && type != null
          && type.name().equals("PodDisruptionBudgetSpec")) {
        return inner.withDefault(DIRECTIVE, "replace");
      } else if (value instanceof Tree inner) {
        return interpreted(field == null ? null : field.type(), object.tree(key), inner);
      } else if (field == null
          || field.type() == null
          || field.mergeKey().isEmpty()
          || !(value instanceof List)) {
        return value;
      }
      List<?> items = (List<?>) value;
      String mergeKey = field.mergeKey().orElseThrow();
      List<Tree> before = object.trees(key);
      Map<Object, Integer> positions = positions(mergeKey, before);
      return items.stream()
          .map(item ->
              item instanceof Tree tree && positions.containsKey(tree.get(mergeKey))
                  ? interpreted(field.type(), before.get(positions.get(tree.get(mergeKey))), tree)
                  : item)
          .toList();
    });
  }

  private static Object withoutDirectives(Object value) {
    return switch (value) {
      case Tree tree ->
          tree.get(DIRECTIVE) != null
              ? null
              : tree.mapValues((_, inner) -> withoutDirectives(inner));
      case List<?> items ->
          items.stream().map(MergePatch::withoutDirectives).filter(Objects::nonNull).toList();
      default -> value;
    };
  }
}
