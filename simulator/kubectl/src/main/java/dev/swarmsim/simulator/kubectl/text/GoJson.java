package dev.swarmsim.simulator.kubectl.text;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.object.TreeJson;
import java.util.List;
import java.util.stream.Collectors;

/** Writes the values of a tree as Go's {@code encoding/json} does. */
public final class GoJson {
  private GoJson() {}

  public static String compact(Object value) {
    return TreeJson.of(value)
        .replace("<", "\\u003c")
        .replace(">", "\\u003e")
        .replace("&", "\\u0026");
  }

  /** Returns JSON with four spaces for each level. */
  public static String indented(Object value) {
    return indented(value, "\n") + "\n";
  }

  private static String indented(Object value, String newline) {
    String inner = newline + "    ";
    return switch (value) {
      case Tree tree when !tree.isEmpty() ->
          tree.keys().stream()
              .map(key -> compact(key) + ": " + indented(tree.get(key), inner))
              .collect(Collectors.joining("," + inner, "{" + inner, newline + "}"));
      case List<?> list when !list.isEmpty() ->
          list.stream()
              .map(item -> indented(item, inner))
              .collect(Collectors.joining("," + inner, "[" + inner, newline + "]"));
      default -> compact(value);
    };
  }
}
