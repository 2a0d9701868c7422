package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.base.text.json.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Shortens a large cluster file. A part that repeats is stored once in a table, and <code>{"$":17}
 * </code> stands for it.
 */
final class RepeatedParts {
  private static final String KEY = "$";

  /** A shorter text is hardly longer than its reference. */
  private static final int MIN_BYTES = 24;

  // Never iterated.
  private final Map<Object, Integer> counts = new HashMap<>();
  private final Map<Object, Tree> references = new HashMap<>();

  private final List<Object> table = new ArrayList<>();

  /** Counts the parts of a value. Those inside a repeated part count once. */
  void count(Object value) {
    if (isLarge(value) && counts.merge(value, 1, Integer::sum) == 1) {
      if (value instanceof Tree tree) {
        tree.forEach((_, inner) -> count(inner));
      } else if (value instanceof List<?> items) {
        items.forEach(this::count);
      }
    }
  }

  private static boolean isLarge(Object value) {
    return value instanceof Tree
        || value instanceof List
        || (value instanceof String text && text.length() >= MIN_BYTES);
  }

  /** Returns a value that was counted, with references in place of its repeated parts. */
  Object shorten(Object value) {
    if (references.containsKey(value)) {
      return references.get(value);
    }
    Object shortened =
        switch (value) {
          case Tree tree -> tree.mapValues((_, inner) -> shorten(inner));
          case List<?> items -> items.stream().map(this::shorten).toList();
          default -> value;
        };
    if (counts.getOrDefault(value, 0) < 2) {
      return shortened;
    }
    references.put(value, Tree.of(KEY, table.size()));
    table.add(Tree.of(KEY, List.of(shortened)));
    return references.get(value);
  }

  /**
   * Returns the parts so far, each as <code>{"$":[PART]}</code>. Each refers only to earlier ones.
   */
  List<Object> table() {
    return table;
  }

  /**
   * Returns a parser that resolves the references. No map of the API has numbers or lists as
   * values, so none is taken for one.
   */
  static Json.Builder resolver() {
    var parts = new ArrayList<Object>();
    var texts = new SharedTrees();
    return new Json.Builder() {
      @Override
      public String text(String text) {
        return text.length() < 2 * MIN_BYTES ? texts.text(text) : text;
      }

      @Override
      public Object object(List<Object> fields) {
        if (fields.size() == 2
            && fields.getFirst().equals(KEY)
            && fields.getLast() instanceof Long index) {
          return parts.get(index.intValue());
        } else if (fields.size() == 2
            && fields.getFirst().equals(KEY)
            && fields.getLast() instanceof List<?> part) {
          parts.add(part.getFirst());
        }
        return SharedTrees.tree(fields);
      }

      @Override
      public Object list(List<Object> items) {
        return texts.list(items);
      }
    };
  }
}
