package dev.swarmsim.kubernetes.patch;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.object.TreeJson;
import dev.swarmsim.kubernetes.schema.SchemaField;
import dev.swarmsim.kubernetes.schema.SchemaType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A set of fields of an object, as {@code managedFields} stores it.
 *
 * <p>A path has a step for each level: {@code f:name} for a field or a key of a map, <code>
 * k:{"name":"a"}</code> for an item of a list, {@code v:"a"} for an item of a set.
 */
final class FieldSet {
  /** Separates the steps of a path, and sorts a parent directly before its children. */
  private static final String STEP = "\0";

  private static final int MAX_DUPLICATES = 100;

  /** The order of conflicts: at each level the values come before the structures. */
  static final Comparator<String> LEAVES_FIRST =
      Comparator.comparing(path -> {
        int last = path.lastIndexOf(STEP);
        return path.substring(0, last).replace(STEP, STEP + "1")
            + STEP
            + "0"
            + path.substring(last + 1);
      });

  private FieldSet() {}

  /** Returns the path of a field such as {@code spec.replicas}. */
  static String path(String dotted) {
    return ("." + dotted).replace(".", STEP + "f:");
  }

  /** Returns whether a path ends at a field, and not at an item of a list. */
  static boolean isField(String path) {
    return path.startsWith("f:", path.lastIndexOf(STEP) + 1);
  }

  /**
   * Returns whether it is a whole map or list of the metadata, which has controllers' unrecorded
   * entries too.
   */
  static boolean isOfMetadata(String path) {
    return path.equals(path("metadata.labels"))
        || path.equals(path("metadata.annotations"))
        || path.equals(path("metadata.finalizers"))
        || path.equals(path("metadata.ownerReferences"));
  }

  /**
   * Returns the value at each path of an object. That of a path with children is the empty tree.
   *
   * @param containers whether maps, lists and structures count besides their contents, as they do
   *     for an update
   */
  static SortedMap<String, Object> values(SchemaType type, Tree object, boolean containers) {
    var values = new TreeMap<String, Object>();
    Tree metadata =
        object
            .tree("metadata")
            .mapValues((key, value) ->
                key.matches("labels|annotations|ownerReferences|finalizers|generateName")
                    ? value
                    : null);
    Tree owned = object.put("metadata", metadata.isEmpty() ? null : metadata);
    collect(type, owned, "", containers, values);
    values.remove(STEP + "f:metadata");
    return values;
  }

  private static void collect(
      SchemaType type,
      Tree tree,
      String parent,
      boolean containers,
      SortedMap<String, Object> values) {
    tree.forEach((name, value) -> {
      SchemaField field = type.field(name);
      if (field == null) {
        return;
      }
      String path = parent + STEP + "f:" + name;
      if (field.isAtomic() || value.equals(Tree.EMPTY) || value == Tree.Null.NULL) {
        values.put(path, field.isAtomic() ? value : Tree.EMPTY);
        return;
      }
      if (containers && !path.equals(STEP + "f:metadata")) {
        values.put(path, Tree.EMPTY);
      }
      switch (field.arity()) {
        case ONE -> collect(field.type(), (Tree) value, path, containers, values);
        case MAP ->
            ((Tree) value).forEach((key, item) -> values.put(path + STEP + "f:" + key, item));
        case LIST -> {
          // The items that share a key are one value.
          var byKey = new LinkedHashMap<String, List<Object>>();
          ((List<?>) value)
              .forEach(item ->
                  byKey.computeIfAbsent(step(field, item), _ -> new ArrayList<>()).add(item));
          for (Map.Entry<String, List<Object>> items : byKey.entrySet()) {
            String itemPath = path + STEP + items.getKey();
            Object item = items.getValue().getFirst();
            boolean whole =
                field.type() == null || field.type().isAtomic() || items.getValue().size() > 1;
            values.put(itemPath, whole ? items.getValue() : Tree.EMPTY);
            if (!whole) {
              collect(field.type(), (Tree) item, itemPath, containers, values);
            }
          }
        }
      }
    });
  }

  static boolean isTopLevel(String path) {
    return path.lastIndexOf(STEP) == 0;
  }

  /** Describes each list in which several items have one key. */
  static List<String> duplicates(SchemaType type, Tree object) {
    var problems = new ArrayList<String>();
    values(type, object, false)
        .forEach((path, value) -> {
          int last = path.lastIndexOf(STEP);
          if (!isField(path)
              && value instanceof List<?> items
              && items.size() > 1
              && problems.size() < MAX_DUPLICATES) {
            problems.add(
                describe(path.substring(0, last))
                    + ": duplicate entries for key "
                    + describe(path.substring(last)));
          }
        });
    return problems;
  }

  /** Returns the step that identifies an item of a list. */
  static String step(SchemaField field, Object item) {
    if (!(item instanceof Tree tree)) {
      return "v:" + TreeJson.of(item);
    }
    Tree id = Tree.EMPTY;
    for (String key : field.keys()) {
      id =
          id.put(
              key,
              tree.get(key) != null && tree.get(key) != Tree.Null.NULL
                  ? tree.get(key)
                  : field
                      .type()
                      .field(key)
                      .flags()
                      .text(
                          "default",
                          field.type().field(key).element().equals("string") ? "" : null));
    }
    return "k:" + id;
  }

  /** Returns the fields that lead to a path. */
  static Stream<String> parentFields(String path) {
    return IntStream.range(1, path.length())
        .filter(at -> path.startsWith(STEP, at))
        .mapToObj(at -> path.substring(0, at))
        .filter(FieldSet::isField);
  }

  /** Returns whether a set has a path, or one below it. */
  static boolean touches(NavigableSet<String> set, String path) {
    String next = set.ceiling(path);
    return next != null && (next.equals(path) || next.startsWith(path + STEP));
  }

  /** Returns an object without the parts at some paths, and without what that empties. */
  static Tree without(SchemaType type, Tree tree, String parent, NavigableSet<String> paths) {
    return tree.mapValues((name, value) -> {
      String path = parent + STEP + "f:" + name;
      SchemaField field = type == null ? null : type.field(name);
      if (paths.contains(path)) {
        return null;
      } else if (field == null || !touches(paths, path)) {
        return value;
      } else if (value instanceof List<?> items) {
        return items.stream()
            .filter(item -> !paths.contains(path + STEP + step(field, item)))
            .map(item ->
                item instanceof Tree inner
                    ? without(field.type(), inner, path + STEP + step(field, item), paths)
                    : item)
            .toList();
      }
      Object rest = value instanceof Tree inner ? without(field.type(), inner, path, paths) : value;
      return rest.equals(Tree.EMPTY) && !value.equals(Tree.EMPTY) ? null : rest;
    });
  }

  /** Reads the stored form. */
  static NavigableSet<String> read(Tree fields) {
    var paths = new TreeSet<String>();
    read(fields, "", paths);
    return paths;
  }

  private static void read(Tree fields, String parent, Set<String> paths) {
    fields.forEach((step, value) -> {
      if (value instanceof Tree inner && !inner.isEmpty()) {
        read(inner, parent + STEP + step, paths);
      } else {
        paths.add(step.equals(".") ? parent : parent + STEP + step);
      }
    });
  }

  /** Returns the stored form of the paths below a parent, which is empty for all. */
  static Tree write(NavigableSet<String> paths, String parent) {
    var fields = new TreeMap<String, Object>();
    String prefix = parent + STEP;
    String next = paths.ceiling(prefix);
    while (next != null && next.startsWith(prefix)) {
      int end = next.indexOf(STEP, prefix.length());
      String child = end < 0 ? next : next.substring(0, end);
      Tree inner = write(paths, child);
      fields.put(
          child.substring(prefix.length()),
          inner.isEmpty() || !paths.contains(child) ? inner : inner.put(".", Tree.EMPTY));
      next = paths.ceiling(child + "\1");
    }
    return Tree.from(fields);
  }

  /** Formats a path as a conflict names it: {@code .spec.containers[name="a"].image}. */
  static String describe(String path) {
    var text = new StringBuilder();
    for (String step : path.substring(1).split(STEP, -1)) {
      String rest = step.substring(2);
      text.append(
          switch (step.charAt(0)) {
            case 'k' ->
                "[" + rest.substring(1, rest.length() - 1).replaceAll("\"(\\w+)\":", "$1=") + "]";
            case 'v' -> "[=" + rest + "]";
            default -> "." + rest;
          });
    }
    return text.toString();
  }
}
