package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.base.text.json.Json;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Parses JSON into trees whose equal parts are one object. A pod, its replica set and its
 * deployment repeat most of their text, and what a tree caches is then computed once for all of
 * them.
 */
final class SharedTrees implements Json.Builder {
  /** Each text and tree so far; never iterated. */
  private final Map<Object, Object> known = new HashMap<>();

  /** Returns a value as {@link Tree#fromJson} does, or throws a {@code JsonException}. */
  Object parse(String json) {
    return present(Json.parseWhole(json, this));
  }

  private static Object present(Object value) {
    return value == null ? Tree.Null.NULL : value;
  }

  private Object shared(Object value) {
    Object earlier = known.putIfAbsent(value, value);
    return earlier == null ? value : earlier;
  }

  @Override
  public String text(String text) {
    return (String) shared(text);
  }

  @Override
  public Object object(List<Object> fields) {
    return shared(tree(fields));
  }

  static Tree tree(List<Object> fields) {
    Object[] pairs = fields.toArray();
    boolean sorted = true;
    for (int i = 0; i < pairs.length; i += 2) {
      pairs[i + 1] = present(pairs[i + 1]);
      sorted &= i == 0 || ((String) pairs[i - 2]).compareTo((String) pairs[i]) < 0;
    }
    if (sorted) {
      return Tree.of(pairs);
    }
    var byKey = new TreeMap<String, Object>();
    for (int i = 0; i < pairs.length; i += 2) {
      byKey.put((String) pairs[i], pairs[i + 1]);
    }
    return Tree.from(byKey);
  }

  @Override
  public Object list(List<Object> items) {
    items.replaceAll(SharedTrees::present);
    return List.copyOf(items);
  }
}
