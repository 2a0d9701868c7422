package dev.swarmsim.simulator.kubectl.text;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.object.TreeJson;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The common part of kubectl's JSONPath: fields, {@code ..field}, {@code [n]}, {@code [*]}, filters
 * with {@code ==} and {@code !=}, quoted text and {@code range}. Anything else throws {@link
 * IllegalArgumentException}.
 */
public final class JsonPath {
  private static final Pattern STEP =
      Pattern.compile(
          "\\.(?<deep>\\.)?(?<field>(?:\\\\.|[\\w/-])++)|\\['(?<quoted>[^']*)'\\]|\\[(?<index>-?\\d{1,9}|)\\]|(?<all>\\[[*:]\\]|\\.\\*)|\\[\\?\\(@?(?<path>[\\w./\\\\-]*)"
              + " *(?<test>[=!]=) *[\"']?(?<value>[^\"')]*)[\"']?\\)\\]|\\.$");
  private static final Pattern PART =
      Pattern.compile("\\{((?:\"[^\"]*\"|'[^']*'|[^}])*+)\\}|[^{]+|\\{");

  private JsonPath() {}

  /** Returns the values at a path, which may be in braces and may lack its first dot. */
  public static List<Object> find(Object root, String given) {
    String path =
        given.replaceAll("^\\{|\\}$", "").replaceFirst("^[$@]", "").replaceFirst("^(?=\\w)", ".");
    List<Object> values = List.of(root);
    Matcher step = STEP.matcher(path);
    for (int at = 0; at < path.length(); at = step.end()) {
      if (!step.region(at, path.length()).lookingAt()) {
        throw new IllegalArgumentException("the JSONPath " + given);
      }
      values = values.stream().flatMap(value -> follow(value, step)).toList();
    }
    return values;
  }

  private static Stream<Object> follow(Object value, Matcher step) {
    List<?> items = value instanceof List<?> list ? list : List.of();
    String field = step.group("field") != null ? step.group("field") : step.group("quoted");
    if (step.group("deep") != null) {
      return descendants(value)
          .flatMap(inner ->
              Stream.ofNullable(
                  inner instanceof Tree tree ? tree.get(field.replace("\\", "")) : null));
    } else if (field != null) {
      return Stream.ofNullable(
          value instanceof Tree tree ? tree.get(field.replace("\\", "")) : null);
    } else if (step.group("index") != null && value instanceof List) {
      int index = step.group("index").isEmpty() ? 0 : Integer.parseInt(step.group("index"));
      if (index >= items.size() || -index > items.size()) {
        throw new IndexOutOfBoundsException(
            "array index out of bounds: index %d, length %d".formatted(index, items.size()));
      }
      return Stream.of((Object) items.get(Math.floorMod(index, items.size())));
    } else if (step.group("all") != null && value instanceof Tree tree) {
      return tree.keys().stream().map(tree::get);
    } else if (step.group().equals(".")) {
      return Stream.of(value);
    }
    return items.stream()
        .map(Object.class::cast)
        .filter(item ->
            step.group("path") == null
                || find(item, step.group("path")).stream()
                    .anyMatch(found ->
                        text(found).equals(step.group("value"))
                            == step.group("test").equals("==")));
  }

  /** Returns a value and all values inside it. */
  private static Stream<Object> descendants(Object value) {
    List<?> inner =
        value instanceof Tree tree
            ? tree.keys().stream().map(tree::get).toList()
            : value instanceof List<?> list ? list : List.of();
    return Stream.concat(Stream.of(value), inner.stream().flatMap(JsonPath::descendants));
  }

  /** Returns a string as it is, and any other value as JSON. */
  public static String text(Object value) {
    return value instanceof String string ? string : TreeJson.escaped(value);
  }

  /** Fills a template such as <code>{range .items[*]}{.metadata.name}{"\n"}{end}</code>. */
  public static String fill(String template, Object root) {
    return fill(PART.matcher(template).results().map(part -> part.group()).toList(), root);
  }

  private static String fill(List<String> parts, Object root) {
    var text = new StringBuilder();
    int next = 0;
    while (next < parts.size()) {
      String part = parts.get(next++);
      if (!part.startsWith("{")) {
        text.append(part);
      } else if (part.matches("(?s)\\{ *[\"'].*[\"'] *\\}")) {
        text.append(
            part.replaceAll("^\\{ *.|. *\\}$", "").replace("\\n", "\n").replace("\\t", "\t"));
      } else if (part.startsWith("{range ")) {
        int end = endOfRange(parts, next);
        for (Object item : find(root, part.substring("{range ".length()).strip())) {
          text.append(fill(parts.subList(next, end), item));
        }
        next = end + 1;
      } else if (part.equals("{") || part.equals("{end}")) {
        throw new IllegalArgumentException("a JSONPath with an unmatched " + part);
      } else {
        text.append(
            find(root, part.replaceAll("^\\{ +| +\\}$", "")).stream()
                .map(JsonPath::text)
                .collect(Collectors.joining(" ")));
      }
    }
    return text.toString();
  }

  private static int endOfRange(List<String> parts, int start) {
    int depth = 1;
    for (int i = start; i < parts.size(); i++) {
      depth += parts.get(i).startsWith("{range ") ? 1 : parts.get(i).equals("{end}") ? -1 : 0;
      if (depth == 0) {
        return i;
      }
    }
    return parts.size();
  }
}
