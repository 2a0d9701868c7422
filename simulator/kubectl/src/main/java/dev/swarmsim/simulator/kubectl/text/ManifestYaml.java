package dev.swarmsim.simulator.kubectl.text;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.scenario.yaml.input.YamlParsers;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ObjIntConsumer;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Reads one document of YAML or JSON as the values of a tree.
 *
 * <p>Scalars follow YAML 1.1, as in kubectl: {@code yes} is a boolean and {@code 0644} is octal.
 */
public final class ManifestYaml {
  private static final int MAX_DEPTH = 100;

  /** The most values and characters, counting each use of an alias. */
  private static final int MAX_SIZE = 8 << 20;

  private static final Pattern NULL = Pattern.compile("|~|null|Null|NULL");
  private static final Pattern TRUE = Pattern.compile("[yY]|yes|Yes|YES|true|True|TRUE|on|On|ON");
  private static final Pattern FALSE =
      Pattern.compile("[nN]|no|No|NO|false|False|FALSE|off|Off|OFF");
  private static final Pattern INTEGER =
      Pattern.compile("[-+]?(0[xX]\\p{XDigit}{1,15}|0o?[0-7]{0,20}|[1-9]\\d{0,17})");
  private static final Pattern FLOAT =
      Pattern.compile("[-+]?(\\.\\d+|\\d++(\\.\\d*)?)([eE][-+]?\\d+)?");

  private record Anchored(Object value, long size, int depth) {}

  private final Iterator<Event> events;
  private final Map<String, Anchored> anchors = new TreeMap<>();
  private final ObjIntConsumer<Tree> lines;
  private long size;
  private int deepest;

  private ManifestYaml(String text, ObjIntConsumer<Tree> lines) {
    this.lines = lines;
    // A small buffer would take quadratic time.
    LoadSettings settings =
        LoadSettings.builder()
            .setCodePointLimit(Integer.MAX_VALUE)
            .setBufferSize(text.length() + 1)
            .build();
    this.events = YamlParsers.events(settings, text).iterator();
  }

  /**
   * Returns the value of a document; {@link Tree.Null#NULL} if it is empty.
   *
   * @throws IllegalArgumentException if it is malformed or too large
   */
  public static Object read(String text) {
    return read(text, (_, _) -> {});
  }

  /** Like {@link #read(String)}, and reports the line in which each mapping begins, from 0. */
  public static Object read(String text, ObjIntConsumer<Tree> lines) {
    try {
      // JSON may be indented with tabs.
      var reader =
          new ManifestYaml(
              text.stripLeading().startsWith("{") ? text.replaceAll("(?m)^\t+", " ") : text, lines);
      Object value = Tree.Null.NULL;
      while (reader.events.hasNext()) {
        if (reader.events.next() instanceof NodeEvent first) {
          value = reader.value(first, 0);
        }
      }
      return value;
    } catch (MarkedYamlEngineException malformed) {
      String problem = malformed.getProblem();
      throw new IllegalArgumentException(
          "yaml: line %d: %s"
              .formatted(
                  malformed.getProblemMark().map(Mark::getLine).orElse(0) + 1,
                  problem.contains("cannot start any token")
                      ? "found character that cannot start any token"
                      : problem.replace("allowed here", "allowed in this context")),
          malformed);
    } catch (YamlEngineException malformed) {
      throw new IllegalArgumentException("yaml: " + malformed.getMessage(), malformed);
    }
  }

  /** Returns what a scalar without quotes means. */
  static Object resolve(String plain) {
    String number = plain.startsWith("_") ? plain : plain.replace("_", "");
    if (NULL.matcher(plain).matches()) {
      return Tree.Null.NULL;
    } else if (TRUE.matcher(plain).matches() || FALSE.matcher(plain).matches()) {
      return TRUE.matcher(plain).matches();
    } else if (INTEGER.matcher(number).matches()) {
      return Long.decode(number.replace("o", ""));
    } else if (FLOAT.matcher(number).matches() && Double.isFinite(Double.parseDouble(number))) {
      double value = Double.parseDouble(number);
      if (value == (double) (long) value) {
        return (long) value;
      }
      return value;
    }
    return plain;
  }

  private void count(long added, int depth) {
    size += added;
    deepest = Math.max(deepest, depth);
    if (depth > MAX_DEPTH || size > MAX_SIZE) {
      throw new IllegalArgumentException(
          depth > MAX_DEPTH
              ? "yaml: exceeded max depth of " + MAX_DEPTH
              : "yaml: document contains excessive aliasing");
    }
  }

  private Object value(NodeEvent event, int depth) {
    if (event instanceof AliasEvent alias) {
      Anchored anchored = anchors.get(alias.getAlias().getValue());
      if (anchored == null) {
        throw new IllegalArgumentException(
            "yaml: unknown anchor '" + alias.getAlias().getValue() + "' referenced");
      }
      count(anchored.size(), depth + anchored.depth());
      return anchored.value();
    }
    long before = size;
    count(event instanceof ScalarEvent scalar ? 1 + scalar.getValue().length() : 1, depth);
    Object value =
        switch (event) {
          case ScalarEvent scalar ->
              scalar.isPlain() && !scalar.getTag().orElse("").endsWith(":str")
                  ? resolve(scalar.getValue())
                  : scalar.getValue();
          case MappingStartEvent start -> {
            Tree tree = mapping(depth + 1);
            lines.accept(tree, start.getStartMark().map(Mark::getLine).orElse(0));
            yield tree;
          }
          default -> sequence(depth + 1);
        };
    event
        .getAnchor()
        .ifPresent(name ->
            anchors.put(name.getValue(), new Anchored(value, size - before, deepest - depth)));
    return value;
  }

  private List<Object> sequence(int depth) {
    var items = new ArrayList<Object>();
    while (events.next() instanceof NodeEvent item) {
      items.add(value(item, depth));
    }
    return List.copyOf(items);
  }

  private Tree mapping(int depth) {
    var fields = new TreeMap<String, Object>();
    while (events.next() instanceof NodeEvent first) {
      String key = String.valueOf(value(first, depth));
      Object value = value((NodeEvent) events.next(), depth);
      if (key.equals("<<")) {
        for (Object merged : value instanceof List<?> several ? several : List.of(value)) {
          if (!(merged instanceof Tree tree)) {
            throw new IllegalArgumentException(
                "yaml: map merge requires map or sequence of maps as the value");
          }
          tree.forEach(fields::putIfAbsent);
        }
      } else {
        fields.put(key, value);
      }
    }
    return Tree.from(fields);
  }
}
