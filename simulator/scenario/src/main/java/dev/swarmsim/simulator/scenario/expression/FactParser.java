package dev.swarmsim.simulator.scenario.expression;

import dev.swarmsim.simulator.base.text.Suggestions;
import dev.swarmsim.simulator.base.text.TextException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Parses the facts in a condition: names and function calls. */
final class FactParser {
  /** Another name for {@code managers}. */
  static final String CONTROL_PLANES = "control-planes";

  static final List<String> WORKLOAD_FUNCTIONS =
      List.of("running", "ready", "updated", "replicas", "pending", "new");

  private static final List<String> PLAIN =
      List.of(
          "time",
          "leader",
          "leaders",
          "candidates",
          "term",
          "managers",
          CONTROL_PLANES,
          "workers",
          "writable");
  private static final List<String> FUNCTIONS =
      List.of(
          "up",
          "reachable",
          "running",
          "ready",
          "updated",
          "replicas",
          "pending",
          "new",
          "answers",
          "node",
          "role");

  private static final int LAST_PORT = 65_535;

  private final TokenStream tokens;
  private final Vocabulary vocabulary;

  FactParser(TokenStream tokens, Vocabulary vocabulary) {
    this.tokens = tokens;
    this.vocabulary = vocabulary;
  }

  /** Returns the names that begin a fact. */
  static List<String> names() {
    var names = new ArrayList<>(PLAIN);
    names.addAll(FUNCTIONS);
    return names;
  }

  /** Parses the fact whose name has just been consumed. */
  Fact fact(ConditionToken name) throws ExpressionException {
    if (FUNCTIONS.contains(name.text())) {
      return function(name);
    }
    if (tokens.peek().is("(")) {
      throw PLAIN.contains(name.text())
          ? tokens.peek().error("\"" + name.text() + "\" takes no parentheses", "")
          : unknownFunction(name);
    }
    return switch (name.text()) {
      case "time" -> Fact.Plain.TIME;
      case "leader" -> Fact.Plain.LEADER;
      case "leaders" -> Fact.Plain.LEADERS;
      case "candidates" -> Fact.Plain.CANDIDATES;
      case "term" -> Fact.Plain.TERM;
      case "managers", CONTROL_PLANES -> Fact.Plain.MANAGERS;
      case "workers" -> Fact.Plain.WORKERS;
      case "writable" -> Fact.Plain.WRITABLE;
      default -> throw unknown(name, vocabulary.nodes().contains(name.text()));
    };
  }

  /**
   * Returns the error for a word that is not a fact.
   *
   * @param node whether the word is a node name
   */
  ExpressionException unknown(ConditionToken name, boolean node) {
    if (node) {
      return name.error(
          "\"%s\" is a node, not a condition; use one of its facts, as in up(%s)"
              .formatted(name.text(), name.text()),
          "");
    }
    var all = names();
    all.add("quorum");
    return name.error(
        "unknown name \"" + name.text() + "\"", Suggestions.nearest(name.text(), all).orElse(""));
  }

  /** Rejects a call of an unknown function, in whose argument no character can be called wrong. */
  static void requireKnownFunctions(List<ConditionToken> tokens) throws ExpressionException {
    List<String> known = names();
    known.addAll(List.of("quorum", "and", "or", "not"));
    for (int i = 0; i + 1 < tokens.size(); i++) {
      ConditionToken name = tokens.get(i);
      boolean called = name.kind() == ConditionToken.Kind.WORD && tokens.get(i + 1).is("(");
      if (called && !known.contains(name.text())) {
        throw unknownFunction(name);
      }
    }
  }

  private static ExpressionException unknownFunction(ConditionToken name) {
    return name.error(
        "unknown function \"" + name.text() + "\"",
        Suggestions.nearest(name.text(), functions()).orElse(""));
  }

  private static List<String> functions() {
    var all = new ArrayList<>(FUNCTIONS);
    all.add("quorum");
    return all;
  }

  private Fact function(ConditionToken name) throws ExpressionException {
    tokens.expect("(", "after " + name.text() + ", as in " + example(name.text()));
    Fact fact =
        switch (name.text()) {
          case "up" -> up();
          case "reachable" -> reachable();
          case "running" -> running();
          case "ready" -> new Fact.Ready(service());
          case "updated" -> new Fact.Updated(service());
          case "replicas" -> new Fact.Replicas(service());
          case "pending" -> new Fact.Pending(service());
          case "new" -> new Fact.New(service());
          case "answers" -> answers();
          case "node" -> new Fact.State(node());
          case "role" -> new Fact.Role(node());
          default -> throw new IllegalStateException(name.text());
        };
    tokens.expect(")", "to close " + name.text() + "(...)");
    return fact;
  }

  private String managers() {
    return vocabulary.nodes().contains("cp1") ? CONTROL_PLANES : "managers";
  }

  private String example(String function) {
    return switch (function) {
      case "up", "reachable" -> function + "(" + managers() + ")";
      case "node", "role" -> function + "(w1)";
      case "answers" -> "answers(8080)";
      default -> function + "(web)";
    };
  }

  private Fact up() throws ExpressionException {
    if (tokens.takeIf("managers") || tokens.takeIf(CONTROL_PLANES)) {
      return Fact.Plain.MANAGERS_UP;
    }
    return tokens.takeIf("workers") ? Fact.Plain.WORKERS_UP : new Fact.Up(node());
  }

  private Fact reachable() throws ExpressionException {
    if (!tokens.takeIf(CONTROL_PLANES) && !tokens.takeIf("managers")) {
      tokens.expect(managers(), "in " + example("reachable"));
    }
    return Fact.Plain.MANAGERS_REACHABLE;
  }

  private Fact running() throws ExpressionException {
    Optional<String> service =
        tokens.peek().is("on") && tokens.second().kind() == ConditionToken.Kind.WORD
            ? Optional.empty()
            : Optional.of(service());
    Optional<String> node = tokens.takeIf("on") ? Optional.of(node()) : Optional.empty();
    return new Fact.Running(service, node);
  }

  private Fact answers() throws ExpressionException {
    ConditionToken port = tokens.take();
    if (!port.text().matches("[1-9][0-9]{0,4}") || Integer.parseInt(port.text()) > LAST_PORT) {
      throw port.error("expected a port from 1 to 65535, not " + port, "");
    }
    Optional<String> node = tokens.takeIf("on") ? Optional.of(node()) : Optional.empty();
    return new Fact.Answers(Integer.parseInt(port.text()), node);
  }

  private String service() throws ExpressionException {
    ConditionToken token = word("a service");
    try {
      return vocabulary.service(token.text());
    } catch (TextException unknown) {
      throw token.error(unknown.getMessage(), unknown.suggestion().orElse(""));
    }
  }

  private String node() throws ExpressionException {
    ConditionToken token = word("a node");
    String name = Vocabulary.node(token.text(), vocabulary.nodes());
    if (!vocabulary.nodes().contains(name)) {
      throw token.error(
          "unknown node \"%s\"; the cluster has %s"
              .formatted(token.text(), TokenStream.list(vocabulary.nodes())),
          Suggestions.nearest(token.text(), vocabulary.nodes()).orElse(""));
    }
    return name;
  }

  private ConditionToken word(String what) throws ExpressionException {
    ConditionToken token = tokens.take();
    if (token.kind() != ConditionToken.Kind.WORD) {
      throw token.error("expected " + what + ", not " + token, "");
    }
    return token;
  }
}
