package dev.swarmsim.server;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The keys and types in a real Engine's responses, written by scripts/recorded-shapes. Keys that no
 * recording has are checked only against the published description.
 */
final class RecordedShapes {
  /** The specs of services and tasks are returned as the client sent them. */
  private static final Pattern ECHO = Pattern.compile("Spec$|HostConfig.Mounts");

  private static final int PATH = 3;
  private static final int PRESENCE = 4;
  private static final int TYPES = 5;

  private final TreeMap<String, TreeMap<String, Seen>> shapes = new TreeMap<>();

  /** The types that were recorded at one path. */
  private record Seen(boolean always, List<String> types) {}

  private RecordedShapes() {}

  static RecordedShapes read() {
    var shapes = new RecordedShapes();
    try (var in =
        new BufferedReader(
            new InputStreamReader(
                RecordedShapes.class.getResourceAsStream("/engine-api/recorded-shapes.txt"),
                StandardCharsets.UTF_8))) {
      in.lines().map(line -> line.split(" ", -1)).forEach(shapes::add);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
    return shapes;
  }

  private void add(String[] words) {
    String call = words[0] + " " + words[1] + " " + words[2];
    shapes
        .computeIfAbsent(call, _ -> new TreeMap<>())
        .put(
            words[PATH],
            new Seen(words[PRESENCE].equals("always"), List.of(words[TYPES].split("\\|", -1))));
  }

  /**
   * Where a tree differs from what was recorded, each once.
   *
   * @param call as {@code GET /nodes 200}
   */
  SortedSet<String> problems(String call, Object tree) {
    var problems = new TreeSet<String>();
    TreeMap<String, Seen> shape = shapes.get(call);
    if (shape != null) {
      check(shape, "$", tree, problems);
    }
    return problems;
  }

  private static void check(
      SortedMap<String, Seen> shape, String where, Object value, SortedSet<String> problems) {
    Seen seen = shape.get(where);
    if (seen == null || ECHO.matcher(where).find()) {
      return;
    }
    if (!seen.types().contains(type(value))) {
      problems.add(where + " is " + type(value) + ", was " + String.join("|", seen.types()));
      return;
    }
    switch (value) {
      case List<?> list -> {
        if (shape.containsKey(where + "[]")) {
          list.forEach(inner -> check(shape, where + "[]", inner, problems));
        }
      }
      case Map<?, ?> map -> object(shape, where, map, problems);
      case null, default -> {}
    }
  }

  private static void object(
      SortedMap<String, Seen> shape, String where, Map<?, ?> map, SortedSet<String> problems) {
    if (shape.containsKey(where + ".{}")) {
      map.values().forEach(inner -> check(shape, where + ".{}", inner, problems));
      return;
    }
    Map<String, Seen> below = shape.subMap(where + ".", where + "/");
    if (below.isEmpty()) {
      return;
    }
    map.forEach((key, inner) -> check(shape, where + "." + key, inner, problems));
    below.forEach((path, seen) -> {
      String key = path.substring(where.length() + 1);
      boolean own = key.indexOf('.') < 0 && key.indexOf('[') < 0;
      if (own && seen.always() && !map.containsKey(key)) {
        problems.add(path + " was always there");
      }
    });
  }

  private static String type(Object value) {
    return switch (value) {
      case null -> "null";
      case String text -> "string";
      case Boolean flag -> "boolean";
      case Number number -> "number";
      case List<?> list -> "array";
      case Map<?, ?> map -> "object";
      default -> throw new IllegalArgumentException("no JSON: " + value);
    };
  }
}
