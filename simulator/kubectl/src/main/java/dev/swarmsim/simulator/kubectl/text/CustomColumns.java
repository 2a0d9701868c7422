package dev.swarmsim.simulator.kubectl.text;

import dev.swarmsim.kubernetes.custom.CustomType;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import java.time.DateTimeException;
import java.util.List;
import java.util.stream.Stream;

/** The table of a custom resource: its name, then its definition's columns or else its age. */
public final class CustomColumns {
  private static final Tree AGE =
      Tree.of("name", "Age", "type", "date", "jsonPath", ".metadata.creationTimestamp");

  private CustomColumns() {}

  private static List<Tree> defined(CustomType type) {
    List<Tree> own = type.version().trees("additionalPrinterColumns");
    return Stream.concat(
            Stream.of(
                Tree.of(
                    "name",
                    "Name",
                    "type",
                    "string",
                    "format",
                    "name",
                    "jsonPath",
                    ".metadata.name")),
            own.isEmpty() ? Stream.of(AGE) : own.stream())
        .toList();
  }

  public static List<Tree> columns(CustomType type) {
    return defined(type).stream()
        .map(column ->
            column
                .without("jsonPath")
                .withDefault("priority", 0)
                .withDefault("format", "")
                .withDefault("description", ""))
        .toList();
  }

  public static List<Object> cells(CustomType type, Tree object, long nowNanos) {
    return defined(type).stream().map(column -> cell(column, object, nowNanos)).toList();
  }

  /** As in Kubernetes, a path that finds nothing, or cannot be read, gives an empty cell. */
  private static Object cell(Tree column, Tree object, long nowNanos) {
    try {
      List<Object> found = JsonPath.find(object, column.text("jsonPath"));
      if (found.isEmpty()) {
        return Tree.Null.NULL;
      }
      return switch (column.text("type")) {
        case "date" -> Times.age(nowNanos - Times.parse(found.getFirst().toString()));
        case "string" -> JsonPath.text(found.getFirst());
        default ->
            found.getFirst() instanceof Number || found.getFirst() instanceof Boolean
                ? found.getFirst()
                : Tree.Null.NULL;
      };
    } catch (IllegalArgumentException | IndexOutOfBoundsException | DateTimeException unreadable) {
      return Tree.Null.NULL;
    }
  }
}
