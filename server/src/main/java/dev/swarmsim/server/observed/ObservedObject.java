package dev.swarmsim.server.observed;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An object without its ids, versions and dates.
 *
 * @param fields values by path, such as {@code spec.containers[web].image}. The content of a secret
 *     or a configuration is under {@link #CONTENT}
 */
public record ObservedObject(ObjectName name, SortedMap<String, String> fields) {
  public static final String CONTENT = "data";

  private static final Pattern DATE =
      Pattern.compile(
          "\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?(Z|[+-]\\d\\d:?\\d\\d)?");

  /** The fields that identify the items of a list, whose order then does not count. */
  private static final List<String> ITEM_KEYS =
      List.of("name", "type", "Target", "SecretName", "ConfigName");

  /**
   * Flattens parsed JSON.
   *
   * @param ids the objects that exist, by id. Such an id in a field is replaced with the name
   */
  public static ObservedObject of(ObjectName name, Object json, Map<String, ObjectName> ids) {
    var fields = new TreeMap<String, String>();
    flatten(
        "",
        json,
        value ->
            ids.containsKey(value)
                ? "the id of " + ids.get(value)
                : DATE.matcher(value).replaceAll("DATE"),
        fields);
    return new ObservedObject(name, Collections.unmodifiableSortedMap(fields));
  }

  private static void flatten(
      String path, Object json, UnaryOperator<String> plain, Map<String, String> fields) {
    switch (json) {
      case null -> {}
      case Map<?, ?> map ->
          map.forEach((key, value) ->
              flatten(path + (path.isEmpty() ? "" : ".") + key, value, plain, fields));
      case List<?> list -> {
        List<String> keys = keys(list);
        for (int i = 0; i < list.size(); i++) {
          flatten(path + "[" + plain.apply(keys.get(i)) + "]", list.get(i), plain, fields);
        }
      }
      default -> fields.put(path, plain.apply(json.toString()));
    }
  }

  private static List<String> keys(List<?> items) {
    // A single item needs no key, and its name may be a generated one.
    for (String key : items.size() > 1 ? ITEM_KEYS : List.<String>of()) {
      List<String> values =
          items.stream()
              .flatMap(item ->
                  item instanceof Map<?, ?> map && map.get(key) instanceof String text
                      ? Stream.of(text)
                      : Stream.empty())
              .distinct()
              .toList();
      if (values.size() == items.size()) {
        return values;
      }
    }
    return IntStream.range(0, items.size()).mapToObj(Integer::toString).toList();
  }
}
