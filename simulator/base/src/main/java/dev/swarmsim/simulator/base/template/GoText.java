package dev.swarmsim.simulator.base.template;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Go's formatting, type names and truth values. */
final class GoText {
  static final String NO_VALUE = "<no value>";

  private GoText() {}

  /** Formats a value like {@code %v}. */
  static String of(Object value) {
    return switch (value) {
      case null -> "<nil>";
      case Map<?, ?> map ->
          new TreeMap<>(map)
              .entrySet().stream()
                  .map(entry -> entry.getKey() + ":" + of(entry.getValue()))
                  .collect(Collectors.joining(" ", "map[", "]"));
      case List<?> list -> list.stream().map(GoText::of).collect(Collectors.joining(" ", "[", "]"));
      case Struct struct -> of(struct.tree());
      case Float number when number == Math.rint(number) -> Long.toString(number.longValue());
      default -> value.toString();
    };
  }

  /** Returns the Go type name of a value. */
  static String type(Object value) {
    return switch (value) {
      case null -> "nil";
      case String _ -> "string";
      case Boolean _ -> "bool";
      case Long _ -> "int";
      case Integer _ -> "int";
      case Number _ -> "float64";
      case List<?> _ -> "[]interface {}";
      default -> "map[string]interface {}";
    };
  }

  /** Returns the truth value: false for nil, false, 0 and empty values. */
  static boolean isTrue(Object value) {
    return switch (value) {
      case null -> false;
      case Boolean flag -> flag;
      case Number number -> number.doubleValue() != 0;
      case String text -> !text.isEmpty();
      case Map<?, ?> map -> !map.isEmpty();
      case List<?> list -> !list.isEmpty();
      default -> true;
    };
  }
}
