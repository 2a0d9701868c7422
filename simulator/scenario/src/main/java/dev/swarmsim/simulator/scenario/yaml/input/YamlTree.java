package dev.swarmsim.simulator.scenario.yaml.input;

import dev.swarmsim.simulator.scenario.FileLimit;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.composer.Composer;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/**
 * Parses a file into YAML 1.2 nodes with positions. Rejects deep nesting, aliases and huge files,
 * which scenarios do not need and which could exhaust memory or the stack.
 */
public final class YamlTree {
  /** The maximum file length in characters; large because lock files inline the files they read. */
  public static final int MAX_LENGTH = FileLimit.SCENARIO.maxBytes();

  /** The maximum number of keys and values in a file. */
  public static final int MAX_VALUES = 1 << 17;

  private static final int MAX_DEPTH = 20;

  private YamlTree() {}

  /**
   * Returns the keys in one section of a document; none if it is invalid, or has no such section.
   */
  public static List<String> keysIn(String text, String section) {
    return compose("", text, new Problems("", text)).stream()
        .flatMap(YamlTree::entries)
        .filter(entry -> keyOf(entry).equals(section))
        .flatMap(entry -> entries(entry.getValueNode()))
        .map(YamlTree::keyOf)
        .toList();
  }

  private static Stream<NodeTuple> entries(Node node) {
    return node instanceof MappingNode mapping ? mapping.getValue().stream() : Stream.empty();
  }

  private static String keyOf(NodeTuple entry) {
    return entry.getKeyNode() instanceof ScalarNode key ? key.getValue() : "";
  }

  /** Returns the tree, or reports a problem and returns empty. */
  public static Optional<Node> compose(String file, String text, Problems problems) {
    if (text.length() > MAX_LENGTH) {
      problems.add(
          1,
          1,
          1,
          "a scenario may have at most %d characters".formatted(MAX_LENGTH),
          Optional.empty());
      return Optional.empty();
    }
    LoadSettings settings =
        LoadSettings.builder()
            .setLabel(file)
            .setUseMarks(true)
            .setAllowNonScalarKeys(true)
            .setCodePointLimit(MAX_LENGTH)
            // Each refill copies the unfinished token, so a small buffer takes quadratic time.
            .setBufferSize(text.length() + 1)
            .build();
    try {
      var events = new YamlEvents();
      if (!readWithinLimits(YamlParsers.events(settings, text), events, problems)) {
        return Optional.empty();
      }
      Optional<Node> tree = new Composer(settings, events).getSingleNode();
      if (tree.isEmpty()) {
        problems.add(
            1, 1, 1, "the file is empty; a scenario begins with \"scenario: 1\"", Optional.empty());
      }
      return tree;
    } catch (YamlEngineException failure) {
      YamlSyntaxError error = YamlSyntaxError.of(failure, text);
      problems.add(
          error.line(), error.column(), 1, "invalid YAML: " + error.reason(), Optional.empty());
    }
    return Optional.empty();
  }

  /** Checks the limits on the event stream first, because the composer is recursive. */
  private static boolean readWithinLimits(
      Iterable<Event> source, YamlEvents read, Problems problems) {
    int depth = 0;
    int values = 0;
    for (Event event : source) {
      read.add(event);
      if (event instanceof AliasEvent
          || (event instanceof NodeEvent node && node.getAnchor().isPresent())) {
        add(event, "anchors and aliases are not supported; repeat the value", problems);
        return false;
      }
      if (event instanceof ScalarEvent scalar && scalar.isPlain()) {
        OptionalInt space = UnicodeSpaces.joining(scalar.getValue());
        if (space.isPresent()) {
          add(event, space.getAsInt(), UnicodeSpaces.MESSAGE, problems);
          return false;
        }
      }
      if (event instanceof NodeEvent && ++values > MAX_VALUES) {
        add(event, "a scenario may have at most " + MAX_VALUES + " values", problems);
        return false;
      }
      if (event instanceof CollectionStartEvent && ++depth > MAX_DEPTH) {
        add(event, "nested more than " + MAX_DEPTH + " deep", problems);
        return false;
      }
      if (event instanceof CollectionEndEvent) {
        depth--;
      }
    }
    return true;
  }

  private static void add(Event event, String message, Problems problems) {
    add(event, 0, message, problems);
  }

  private static void add(Event event, int offset, String message, Problems problems) {
    Mark mark = event.getStartMark().orElseThrow();
    problems.add(mark.getLine() + 1, mark.getColumn() + offset + 1, 1, message, Optional.empty());
  }
}
