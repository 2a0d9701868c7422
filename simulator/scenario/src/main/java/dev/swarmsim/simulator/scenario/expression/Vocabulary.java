package dev.swarmsim.simulator.scenario.expression;

import dev.swarmsim.simulator.base.text.Suggestions;
import dev.swarmsim.simulator.base.text.TextException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The names that a scenario's conditions and faults may use.
 *
 * @param nodes the cluster's nodes
 * @param services the services that its commands mention; empty if unknown, in which case any name
 *     is accepted
 * @param namespaceRefusal the error for {@code NAMESPACE/NAME}; empty if the cluster has namespaces
 */
public record Vocabulary(
    List<String> nodes, Optional<List<String>> services, Optional<String> namespaceRefusal) {
  public Vocabulary {
    nodes = List.copyOf(nodes);
    services = services.map(List::copyOf);
  }

  /** Creates a vocabulary that accepts namespaces. */
  public Vocabulary(List<String> nodes, Optional<List<String>> services) {
    this(nodes, services, Optional.empty());
  }

  /**
   * Validates and returns a service name.
   *
   * @throws TextException if it is malformed, or no command can have created it
   */
  public String service(String name) throws TextException {
    if (name.contains("/") && namespaceRefusal.isPresent()) {
      throw new TextException(namespaceRefusal.get(), "");
    }
    if (!name.matches("[^/]+(/[^/]+)?")) {
      throw new TextException(
          "expected NAME or NAMESPACE/NAME, as in prod/web, not \"" + name + "\"", "");
    }
    List<String> known = services.orElse(List.of(name));
    if (!known.contains(name)) {
      throw new TextException(
          "no command of this scenario mentions a service \"" + name + "\"",
          Suggestions.nearest(name, known).orElse(""));
    }
    return name;
  }

  /** Returns the node that a name means: the control-plane node cp1 also answers to m1. */
  public static String node(String name, List<String> nodes) {
    if (name.startsWith("m") && !nodes.contains(name) && nodes.contains("cp" + name.substring(1))) {
      return "cp" + name.substring(1);
    }
    return name;
  }

  /** Parses a generated condition; empty if it has a name that conditions cannot use. */
  public Optional<Condition> condition(String text) {
    try {
      return Optional.of(ExpressionParser.parse(text, this));
    } catch (ExpressionException invalid) {
      return Optional.empty();
    }
  }

  List<String> nodesAndNone() {
    var words = new ArrayList<>(nodes);
    words.add("none");
    return words;
  }
}
