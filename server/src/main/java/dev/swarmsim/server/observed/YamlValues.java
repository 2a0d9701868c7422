package dev.swarmsim.server.observed;

import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.scenario.yaml.input.YamlParsers;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** Changes the values in a text of YAML, and keeps the rest. Any other text has no values. */
public final class YamlValues {
  /**
   * @param key the key of the scalar, or of its list
   * @param section the key of the mapping that has this key
   */
  private record Value(String section, String key, ScalarNode scalar) {}

  private final String text;
  private final Map<Integer, Value> valuesByStart = new TreeMap<>();

  /** Aliases can lead to a node many times, and in a cycle. */
  private final Set<Node> visited = new HashSet<>();

  public YamlValues(String text) {
    this.text = text;
    try {
      YamlParsers.documents(SecretDocument.SETTINGS, text)
          .getSingleNode()
          .ifPresent(root -> add("", "", root));
    } catch (YamlEngineException | StackOverflowError malformed) {
      valuesByStart.clear();
    }
  }

  private void add(String section, String key, Node node) {
    if (!visited.add(node)) {
      return;
    }
    if (node instanceof ScalarNode scalar) {
      valuesByStart.put(
          scalar.getStartMark().orElseThrow().getIndex(), new Value(section, key, scalar));
    } else if (node instanceof SequenceNode list) {
      list.getValue().forEach(item -> add(section, key, item));
    } else if (node instanceof MappingNode mapping) {
      for (NodeTuple entry : mapping.getValue()) {
        String name = entry.getKeyNode() instanceof ScalarNode scalar ? scalar.getValue() : "";
        add(key, name, entry.getValueNode());
      }
    }
  }

  /** Returns the texts in the mapping under a key. */
  Map<String, String> entriesOf(String section) {
    var entries = new TreeMap<String, String>();
    valuesByStart.values().stream()
        .filter(value -> value.section().equals(section))
        .forEach(value -> entries.put(value.key(), value.scalar().getValue()));
    return entries;
  }

  /** Returns the text in which each value is the result of a function of its key and itself. */
  public String rewrite(BinaryOperator<String> change) {
    return rewrite(_ -> true, change);
  }

  /** Like {@link #rewrite}, only for the mapping under a key. */
  String rewriteEntriesOf(String section, BinaryOperator<String> change) {
    return rewrite(value -> value.section().equals(section), change);
  }

  private String rewrite(Predicate<Value> selected, BinaryOperator<String> change) {
    // The parser's positions count code points.
    int[] points = text.codePoints().toArray();
    var result = new StringBuilder();
    int end = 0;
    for (Value value : valuesByStart.values().stream().filter(selected).toList()) {
      ScalarNode scalar = value.scalar();
      String changed = change.apply(value.key(), scalar.getValue());
      if (!changed.equals(scalar.getValue())) {
        int start = scalar.getStartMark().orElseThrow().getIndex();
        result.append(new String(points, end, start - end));
        end = scalar.getEndMark().orElseThrow().getIndex();
        result.append(source(scalar, changed, new String(points, start, end - start)));
      }
    }
    return result + new String(points, end, points.length - end);
  }

  /** Returns the source of a scalar with another value, given its earlier source. */
  static String source(ScalarNode scalar, String value, String earlier) {
    String anchor = scalar.getAnchor().map(name -> "&" + name.getValue() + " ").orElse("");
    return anchor + Json.compact(value) + earlier.substring(earlier.stripTrailing().length());
  }
}
