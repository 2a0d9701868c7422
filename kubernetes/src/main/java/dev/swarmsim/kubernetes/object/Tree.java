package dev.swarmsim.kubernetes.object;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/**
 * An immutable JSON object with sorted keys: an object of the API, or a part of one.
 *
 * <p>Values are trees, unmodifiable lists, strings, {@code Long} and {@code Boolean}. A request may
 * also contain other numbers and {@link Null#NULL}. A change shares all other parts with the
 * original.
 *
 * <p>{@link #get}, {@link #value} and {@link #put} take one key. The other methods take a path of
 * keys with dots between them. What is missing reads as empty or zero, as in Go.
 */
public final class Tree {
  public static final Tree EMPTY = new Tree(new String[0], new Object[0]);

  private static final int MAX_DEPTH = 100;

  /** JSON's null, which deletes a field in a patch. */
  public enum Null {
    NULL
  }

  private final String[] keys;
  private final Object[] values;
  private int hash;
  private int sizeBytes;
  private Object normalFor;
  private String cachedKey;
  private Tree stamped;

  private Tree(String[] keys, Object[] values) {
    this.keys = keys;
    this.values = values;
  }

  /**
   * Returns a tree of alternating keys, which must differ, and values; a null value is left out.
   */
  public static Tree of(Object... pairs) {
    var keys = new String[pairs.length / 2];
    var values = new Object[keys.length];
    int count = 0;
    for (int i = 0; i < pairs.length; i += 2) {
      if (pairs[i + 1] != null) {
        int at = -Arrays.binarySearch(keys, 0, count, pairs[i]) - 1;
        System.arraycopy(keys, at, keys, at + 1, count - at);
        System.arraycopy(values, at, values, at + 1, count - at);
        keys[at] = (String) pairs[i];
        values[at] = stored(pairs[i + 1]);
        count++;
      }
    }
    return first(count, keys, values);
  }

  private static Tree first(int count, String[] keys, Object[] values) {
    return count == keys.length
        ? new Tree(keys, values)
        : new Tree(Arrays.copyOf(keys, count), Arrays.copyOf(values, count));
  }

  private static Object stored(Object given) {
    if (given instanceof Integer number) {
      return Long.valueOf(number);
    }
    return given instanceof String || given instanceof Tree || !(given instanceof List<?> list)
        ? given
        : List.copyOf(list);
  }

  /** Converts parsed JSON, whose objects are maps, to the values of a tree. */
  public static Object fromJson(Object json) {
    return switch (json) {
      case null -> Null.NULL;
      case Map<?, ?> map -> {
        var sorted = new TreeMap<String, Object>();
        map.forEach((key, value) -> sorted.put(String.valueOf(key), fromJson(value)));
        yield from(sorted);
      }
      case List<?> list -> list.stream().map(Tree::fromJson).toList();
      case Integer number -> Long.valueOf(number);
      default -> json;
    };
  }

  /**
   * Returns a value that is shallow enough for recursive code. Patches can deepen free-form JSON
   * beyond what a parser accepts.
   *
   * @throws IllegalArgumentException if it has more than 100 levels
   */
  public static Object requireShallow(Object value) {
    requireShallow(value, MAX_DEPTH);
    return value;
  }

  private static void requireShallow(Object value, int levels) {
    if (levels < 0) {
      throw new IllegalArgumentException("exceeded max depth of " + MAX_DEPTH);
    } else if (value instanceof Tree tree) {
      tree.forEach((_, inner) -> requireShallow(inner, levels - 1));
    } else if (value instanceof List<?> items) {
      items.forEach(item -> requireShallow(item, levels - 1));
    }
  }

  /** Returns a tree of values that already have a tree's types. */
  public static Tree from(SortedMap<String, ?> fields) {
    return fields.isEmpty()
        ? EMPTY
        : new Tree(fields.keySet().toArray(String[]::new), fields.values().toArray());
  }

  public int size() {
    return keys.length;
  }

  public boolean isEmpty() {
    return keys.length == 0;
  }

  /** Returns the keys, sorted. */
  public List<String> keys() {
    return Collections.unmodifiableList(Arrays.asList(keys));
  }

  String keyAt(int index) {
    return keys[index];
  }

  Object valueAt(int index) {
    return values[index];
  }

  /** Returns the value of one key; null if there is none. */
  public Object get(String key) {
    int index = Arrays.binarySearch(keys, key);
    return index < 0 ? null : values[index];
  }

  /** Returns the text of one key, such as a label. */
  public String value(String key) {
    return get(key) instanceof String text ? text : "";
  }

  public void forEach(BiConsumer<String, Object> action) {
    for (int i = 0; i < keys.length; i++) {
      action.accept(keys[i], values[i]);
    }
  }

  /** Returns a copy with another value for one key; null removes the key. */
  public Tree put(String key, Object given) {
    Object value = stored(given);
    int index = Arrays.binarySearch(keys, key);
    if (index >= 0 && value != null) {
      if (same(values[index], value)) {
        return this;
      }
      Object[] changed = values.clone();
      changed[index] = value;
      return new Tree(keys, changed);
    }
    if (value == null) {
      return index < 0 ? this : new Tree(removed(keys, index), removed(values, index));
    }
    return new Tree(inserted(keys, -index - 1, key), inserted(values, -index - 1, value));
  }

  /** Compares in constant time: parts by identity, scalars by value. */
  @SuppressWarnings("ReferenceEquality")
  public static boolean same(Object one, Object other) {
    return one == other
        || (one != null && !(one instanceof Tree) && !(one instanceof List) && one.equals(other));
  }

  private static <T> T[] inserted(T[] items, int index, T item) {
    T[] longer = Arrays.copyOf(items, items.length + 1);
    System.arraycopy(items, index, longer, index + 1, items.length - index);
    longer[index] = item;
    return longer;
  }

  private static <T> T[] removed(T[] items, int index) {
    T[] shorter = Arrays.copyOf(items, items.length - 1);
    System.arraycopy(items, index + 1, shorter, index, shorter.length - index);
    return shorter;
  }

  /** Returns a copy with all keys of another tree. */
  public Tree putAll(Tree other) {
    if (isEmpty() || other.isEmpty()) {
      return isEmpty() ? other : this;
    }
    var newKeys = new String[keys.length + other.keys.length];
    var newValues = new Object[newKeys.length];
    int count = 0;
    int own = 0;
    int theirs = 0;
    while (own < keys.length || theirs < other.keys.length) {
      int order =
          own == keys.length
              ? 1
              : theirs == other.keys.length ? -1 : keys[own].compareTo(other.keys[theirs]);
      newKeys[count] = order < 0 ? keys[own] : other.keys[theirs];
      newValues[count++] = order < 0 ? values[own] : other.values[theirs++];
      own += order <= 0 ? 1 : 0;
    }
    return first(count, newKeys, newValues);
  }

  /** Returns a tree of the changed values; a key whose new value is null is left out. */
  public Tree mapValues(BiFunction<String, Object, Object> change) {
    Object[] newValues = null;
    boolean removes = false;
    for (int i = 0; i < keys.length; i++) {
      Object value = change.apply(keys[i], values[i]);
      if (!same(value, values[i])) {
        newValues = newValues == null ? values.clone() : newValues;
        newValues[i] = value;
        removes |= value == null;
      }
    }
    if (!removes) {
      return newValues == null ? this : new Tree(keys, newValues);
    }
    var newKeys = new String[keys.length];
    int count = 0;
    for (int i = 0; i < keys.length; i++) {
      if (newValues[i] != null) {
        newKeys[count] = keys[i];
        newValues[count++] = newValues[i];
      }
    }
    return first(count, newKeys, newValues);
  }

  // ---- Paths

  /** Returns the value at a path; null if there is none. */
  public Object at(String path) {
    Tree tree = this;
    int start = 0;
    while (true) {
      int dot = path.indexOf('.', start);
      int index = tree.indexOf(path, start, dot < 0 ? path.length() : dot);
      Object value = index < 0 ? null : tree.values[index];
      if (dot < 0) {
        return value;
      }
      if (!(value instanceof Tree inner)) {
        return null;
      }
      tree = inner;
      start = dot + 1;
    }
  }

  // Hot path: a scan of the few fields of a type costs less than a substring.
  private int indexOf(String path, int start, int end) {
    for (int i = 0; i < keys.length; i++) {
      if (keys[i].length() == end - start && path.startsWith(keys[i], start)) {
        return i;
      }
    }
    return -1;
  }

  public boolean has(String path) {
    return at(path) != null;
  }

  public String text(String path) {
    return text(path, "");
  }

  public String text(String path, String missing) {
    return at(path) instanceof String text ? text : missing;
  }

  public long number(String path) {
    return number(path, 0);
  }

  public long number(String path, long missing) {
    return at(path) instanceof Long number ? number : missing;
  }

  /** Returns a field of 32 bits. */
  public int count(String path) {
    return (int) number(path);
  }

  public boolean flag(String path) {
    return at(path) instanceof Boolean flag && flag;
  }

  /** Returns whether a flag that is true by default has been set to false. */
  public boolean isOff(String path) {
    return at(path) instanceof Boolean flag && !flag;
  }

  public Tree tree(String path) {
    return at(path) instanceof Tree tree ? tree : EMPTY;
  }

  /** Returns a list whose items are trees according to the schema. */
  @SuppressWarnings("unchecked")
  public List<Tree> trees(String path) {
    return at(path) instanceof List<?> list ? (List<Tree>) list : List.of();
  }

  /** Returns a list whose items are strings according to the schema. */
  @SuppressWarnings("unchecked")
  public List<String> texts(String path) {
    return at(path) instanceof List<?> list ? (List<String>) list : List.of();
  }

  /** Returns a copy with another value at a path; null removes it. */
  public Tree with(String path, Object value) {
    return with(path, 0, value);
  }

  private Tree with(String path, int start, Object value) {
    int dot = path.indexOf('.', start);
    int end = dot < 0 ? path.length() : dot;
    int index = indexOf(path, start, end);
    Object old = index < 0 ? null : values[index];
    if (value == null && (dot < 0 ? old == null : !(old instanceof Tree))) {
      return this;
    }
    return put(
        index < 0 ? path.substring(start, end).intern() : keys[index],
        dot < 0 ? value : (old instanceof Tree inner ? inner : EMPTY).with(path, dot + 1, value));
  }

  public Tree without(String path) {
    return with(path, null);
  }

  /** Returns a copy with a value at a path that has none. */
  public Tree withDefault(String path, Object value) {
    return has(path) ? this : with(path, value);
  }

  /** Returns a copy with one more item at the end of a list. */
  public Tree plus(String path, Object item) {
    var items = new ArrayList<Object>(trees(path));
    items.add(item);
    return with(path, items);
  }

  /** Returns a copy in which a tree, or each tree of a list, is changed if it exists. */
  public Tree edit(String path, UnaryOperator<Tree> change) {
    if (at(path) instanceof Tree inner) {
      return with(path, change.apply(inner));
    }
    List<Tree> before = trees(path);
    List<Tree> after = before.isEmpty() ? before : before.stream().map(change).toList();
    return after.equals(before) ? this : with(path, after);
  }

  // ---- Metadata, if this is a whole object

  public String name() {
    return text("metadata.name");
  }

  public String namespace() {
    return text("metadata.namespace");
  }

  public String uid() {
    return text("metadata.uid");
  }

  /** Returns what identifies the object within its kind: {@code namespace/name}. */
  public String key() {
    Tree metadata = tree("metadata");
    if (metadata.cachedKey == null) {
      metadata.cachedKey = metadata.value("namespace") + "/" + metadata.value("name");
    }
    return metadata.cachedKey;
  }

  /** Returns a copy with a resource version. All API servers that ask for it share one. */
  public Tree atRevision(long revision) {
    Tree copy = stamped;
    if (copy == null || copy.revision() != revision) {
      Tree metadata = tree("metadata").put("resourceVersion", Long.toString(revision));
      metadata.normalFor = tree("metadata").normalFor;
      metadata.cachedKey = key();
      copy = put("metadata", metadata);
      copy.normalFor = normalFor;
      stamped = copy;
    }
    return copy;
  }

  public Tree labels() {
    return tree("metadata.labels");
  }

  public Tree annotations() {
    return tree("metadata.annotations");
  }

  /** Returns the resource version; 0 if the object is not stored. */
  public long revision() {
    try {
      return Long.parseLong(text("metadata.resourceVersion", "0"));
    } catch (NumberFormatException fromAClient) {
      return 0;
    }
  }

  /** Returns whether the object has been deleted, and waits for finalizers or a kubelet. */
  public boolean isDeleting() {
    return has("metadata.deletionTimestamp");
  }

  public Tree withLabel(String key, String value) {
    return with("metadata.labels", labels().put(key, value));
  }

  public Tree withAnnotation(String key, String value) {
    return with("metadata.annotations", annotations().put(key, value));
  }

  /** Returns whether {@link #markNormal} was called with this type. */
  public boolean isNormalFor(Object type) {
    return type.equals(normalFor);
  }

  /** Caches that this tree is in the normal form of a type, so that it is examined only once. */
  public void markNormal(Object type) {
    normalFor = type;
  }

  @Override
  public boolean equals(Object other) {
    return this == other
        || (other instanceof Tree tree
            && Arrays.equals(keys, tree.keys)
            && Arrays.equals(values, tree.values));
  }

  @Override
  public int hashCode() {
    if (hash == 0) {
      hash = 31 * Arrays.hashCode(keys) + Arrays.hashCode(values);
    }
    return hash;
  }

  /** Returns the size that counts against limits; see {@link TreeSizes}. */
  public int sizeBytes() {
    if (sizeBytes == 0) {
      sizeBytes = (int) Math.min(Integer.MAX_VALUE, TreeSizes.ofFields(keys, values));
    }
    return sizeBytes;
  }

  /** Returns compact JSON. */
  @Override
  public String toString() {
    return TreeJson.of(this);
  }
}
