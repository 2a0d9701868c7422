package dev.swarmsim.simulator.scenario.yaml.input;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/** A YAML mapping with unique scalar keys. */
public final class Section {
  private final Node node;
  private final Map<String, NodeTuple> entries = new LinkedHashMap<>();

  private Section(Node node) {
    this.node = node;
  }

  /** Reads a mapping with any keys; reports duplicate and non-scalar keys. */
  public static Optional<Section> open(Node node, String what, Problems problems) {
    if (!(node instanceof MappingNode mapping)) {
      problems.add(node, what + " must be a mapping, as in {key: value}");
      return Optional.empty();
    }
    var section = new Section(node);
    for (NodeTuple entry : mapping.getValue()) {
      if (!(entry.getKeyNode() instanceof ScalarNode key)) {
        problems.add(entry.getKeyNode(), "a key must be a single word");
        continue;
      }
      NodeTuple first = section.entries.putIfAbsent(key.getValue(), entry);
      if (first != null) {
        int line = first.getKeyNode().getStartMark().orElseThrow().getLine() + 1;
        problems.add(key, "\"%s\" is already given in line %d".formatted(key.getValue(), line));
      }
    }
    return Optional.of(section);
  }

  /** Reads a mapping and reports unknown keys. */
  public static Optional<Section> of(
      Node node, String what, Collection<String> keys, Problems problems) {
    Optional<Section> section = open(node, what, problems);
    section.ifPresent(opened -> {
      for (String key : opened.keys()) {
        if (!keys.contains(key)) {
          problems.unknownOf(
              opened.keyNode(key), "unknown key \"%s\" in %s".formatted(key, what), key, keys);
        }
      }
    });
    return section;
  }

  public List<String> keys() {
    return List.copyOf(entries.keySet());
  }

  public boolean has(String key) {
    return entries.containsKey(key);
  }

  public Optional<Node> get(String key) {
    return Optional.ofNullable(entries.get(key)).map(NodeTuple::getValueNode);
  }

  /** Returns the value of a required key; reports it if missing. */
  public Optional<Node> need(String key, String what, Problems problems) {
    if (!has(key)) {
      problems.add(node, "%s has no \"%s\"".formatted(what, key));
    }
    return get(key);
  }

  public Node keyNode(String key) {
    return entries.get(key).getKeyNode();
  }

  public Node node() {
    return node;
  }

  /** Returns the line on which it begins, from 1. */
  public int line() {
    return node.getStartMark().orElseThrow().getLine() + 1;
  }
}
