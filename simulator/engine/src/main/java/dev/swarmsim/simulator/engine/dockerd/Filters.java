package dev.swarmsim.simulator.engine.dockerd;

import dev.swarmsim.simulator.base.bounded.GoRegexp;
import dev.swarmsim.simulator.engine.EngineException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Filter arguments of a request (moby, api/types/filters). An object must match every key, and one
 * of the values of each key; labels must all match. Immutable.
 */
public final class Filters {
  /** Matches everything. */
  public static final Filters NONE = new Filters(Map.of());

  private static final List<String> TRUE = List.of("1", "true");
  private static final List<String> FALSE = List.of("0", "false");

  private final SortedMap<String, List<String>> values = new TreeMap<>();

  public Filters(Map<String, List<String>> values) {
    values.forEach((key, list) -> this.values.put(key, List.copyOf(list)));
  }

  /** Returns a copy with one more value for a key. */
  public Filters with(String key, String value) {
    return replacing(key, Stream.concat(get(key).stream(), Stream.of(value)).toList());
  }

  /** Returns a copy in which a key has other values. */
  public Filters replacing(String key, List<String> newValues) {
    var copy = new TreeMap<>(values);
    copy.put(key, newValues);
    return new Filters(copy);
  }

  /** Returns the values of a key; empty if the key is not used. */
  public List<String> get(String key) {
    return values.getOrDefault(key, List.of());
  }

  boolean has(String key) {
    return !get(key).isEmpty();
  }

  /** Rejects all keys but these. */
  void allowKeys(String... known) {
    for (String key : values.keySet()) {
      if (!List.of(known).contains(key)) {
        throw DaemonErrors.invalidFilter(key);
      }
    }
  }

  /** Rejects the first value of a key that is not valid. */
  void allowValues(String key, Predicate<String> valid, Function<String, EngineException> error) {
    for (String value : get(key)) {
      if (!valid.test(value)) {
        throw error.apply(value);
      }
    }
  }

  /** Rejects values that are not constants of a SwarmKit enum, ignoring case. */
  void allowConstants(String key, List<String> constants) {
    allowValues(
        key,
        value -> value.isEmpty() || constants.contains(value.toLowerCase(Locale.ROOT)),
        value -> DaemonErrors.unclassified("Invalid " + key + " filter: '" + value + "'"));
  }

  /** Rejects values that are neither true nor false. */
  void allowBooleans(String key) {
    allowValues(
        key,
        Filters::isBoolean,
        _ -> DaemonErrors.invalidFilter(key + "=[" + String.join(" ", get(key)) + "]"));
  }

  /**
   * Returns whether a value is true, false, 1 or 0. Docker 20.10 takes digits only in some filters.
   */
  static boolean isBoolean(String value) {
    return isTrue(value) || FALSE.contains(value);
  }

  private static boolean isTrue(String value) {
    return TRUE.contains(value);
  }

  /** Returns whether the key is unused or one of its values passes the test. */
  boolean matches(String key, Predicate<String> test) {
    return !has(key) || get(key).stream().anyMatch(test);
  }

  boolean matchesBoolean(String key, boolean actual) {
    return matches(key, value -> isTrue(value) == actual);
  }

  /** Matches a constant of a SwarmKit enum; empty values are ignored. */
  boolean matchesConstant(String key, String actual) {
    return get(key).stream().allMatch(String::isEmpty) || matches(key, actual::equalsIgnoreCase);
  }

  boolean isEmpty() {
    return values.isEmpty();
  }

  /** Matches values as regular expressions, anywhere in the text. dockerd skips malformed ones. */
  boolean matchesPattern(String key, String actual) {
    return matches(
        key,
        value ->
            value.equals(actual) || compile(value).filter(it -> it.occursIn(actual)).isPresent());
  }

  /** Compiles an expression of a filter; empty if it is malformed. */
  static Optional<GoRegexp> compile(String expression) {
    try {
      return GoRegexp.compile(expression);
    } catch (GoRegexp.TooLargeException large) {
      throw DaemonErrors.invalid("invalid filter: " + large.getMessage());
    }
  }

  /** Like {@link #matchesLabels}, but {@code name=} matches any value, as in SwarmKit. */
  boolean matchesSwarmLabels(String key, Map<String, String> labels) {
    return get(key).stream()
        .map(label -> label.split("=", 2))
        .allMatch(pair ->
            (pair.length == 1 || pair[1].isEmpty())
                ? labels.containsKey(pair[0])
                : pair[1].equals(labels.get(pair[0])));
  }

  /** Returns whether all labels given as {@code name} or {@code name=value} are present. */
  boolean matchesLabels(String key, Map<String, String> labels) {
    return get(key).stream()
        .map(label -> label.split("=", 2))
        .allMatch(pair ->
            pair.length == 1 ? labels.containsKey(pair[0]) : pair[1].equals(labels.get(pair[0])));
  }
}
