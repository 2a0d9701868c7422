package dev.swarmsim.simulator.scenario.read;

import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Criterion;
import dev.swarmsim.simulator.scenario.Distribution;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.scenario.expression.Vocabulary;
import dev.swarmsim.simulator.scenario.yaml.input.Problems;
import dev.swarmsim.simulator.scenario.yaml.input.Scalars;
import dev.swarmsim.simulator.scenario.yaml.input.Section;
import java.util.List;
import java.util.Optional;
import org.snakeyaml.engine.v2.nodes.Node;

/** A value in a {@link ScenarioDocument}. A conversion that returns empty has reported an error. */
public final class DocumentValue {
  private final Node node;
  private final String name;
  private final StepActionReader actions;
  private final Problems problems;
  private final Scalars scalars;

  DocumentValue(Node node, String name, StepActionReader actions, Problems problems) {
    this.node = node;
    this.name = name;
    this.actions = actions;
    this.problems = problems;
    this.scalars = new Scalars(problems);
  }

  /** Returns the line on which the value begins, from 1. */
  public int line() {
    return node.getStartMark().orElseThrow().getLine() + 1;
  }

  /** Reports an error at this value. */
  public void reject(String message) {
    problems.add(node, message);
  }

  /** Reports an error at this value, with what the author may have meant. */
  public void reject(String message, Optional<String> suggestion) {
    problems.add(node, message, suggestion);
  }

  /** Returns the keys of a mapping; none for any other value. */
  public List<String> keys() {
    return section().map(Section::keys).orElse(List.of());
  }

  /** Reports unknown and repeated keys, or that this is no mapping; returns whether it is one. */
  public boolean checkKeys(String... known) {
    return Section.of(node, name, List.of(known), problems).isPresent();
  }

  /** Returns the value of an optional key. */
  public Optional<DocumentValue> get(String key) {
    return section().flatMap(section -> section.get(key)).map(value -> child(value, key));
  }

  /** Returns the value of a required key of a mapping. */
  public Optional<DocumentValue> need(String key) {
    return section()
        .flatMap(section -> section.need(key, name, problems))
        .map(value -> child(value, key));
  }

  /**
   * Returns the items of a list; a single value counts as a list of one.
   *
   * @param itemName what errors call an item, such as "a step"
   */
  public List<DocumentValue> items(String itemName, int min, int max) {
    List<Node> items = Scalars.items(node);
    if (items.size() < min || items.size() > max) {
      reject("%s must have from %d to %d entries, not %d".formatted(name, min, max, items.size()));
      return List.of();
    }
    return items.stream().map(item -> child(item, itemName)).toList();
  }

  /** Reads a text that is not blank. */
  public Optional<String> text() {
    return scalars.text(node, name).map(String::strip);
  }

  /** Like {@link #text}, but keeps the spaces and line ends around it. */
  Optional<String> wholeText() {
    return scalars.text(node, name);
  }

  /** Reads a point of a lesson. */
  public Optional<Criterion> criterion() {
    if (!checkKeys("text", "if", "always")) {
      return Optional.empty();
    }
    String text = need("text").flatMap(DocumentValue::text).orElse("");
    boolean always = get("always").isPresent();
    if (always == get("if").isPresent()) {
      reject(name + " needs either \"if\" or \"always\"");
    }
    return get(always ? "always" : "if")
        .flatMap(DocumentValue::condition)
        .map(condition -> new Criterion(text, condition, always, line()));
  }

  /** Reads a mapping with the command of a client, and with what it shows and lacks. */
  Optional<Action.Command> command(String client) {
    return section()
        .flatMap(keys ->
            actions.entries().stream()
                .filter(entry -> entry.name().equals(client))
                .findFirst()
                .flatMap(entry -> actions.action(keys, entry)))
        .map(Action.Command.class::cast);
  }

  /** Reads one of the given words. */
  public Optional<String> oneOf(List<String> words) {
    return scalars.oneOf(node, name, words);
  }

  /** Reads a whole number within inclusive limits. */
  public Optional<Integer> integer(int min, int max) {
    return scalars.integer(node, name, min, max);
  }

  /** Reads a positive duration, in nanoseconds. */
  public Optional<Long> duration() {
    return scalars.positiveDuration(node, name);
  }

  /** Reads a duration, a range or an exponential distribution. */
  public Optional<Distribution> distribution() {
    return scalars.distribution(node, name);
  }

  /** Reads a condition. */
  public Optional<Condition> condition() {
    return new ConditionReader(vocabulary(), problems).condition(node, name);
  }

  /** Returns the names that conditions may use; empty if the swarm has errors. */
  public Optional<Vocabulary> vocabulary() {
    return actions.vocabulary();
  }

  /** Reads a scenario step without a time. It may refer to the steps that were read before it. */
  public Optional<Step> step() {
    return new StepsReader(actions, problems).untimed(node, "actions run one after another");
  }

  private DocumentValue child(Node value, String childName) {
    return new DocumentValue(value, childName, actions, problems);
  }

  /** Opens the mapping without reporting, which {@link #checkKeys} does once. */
  private Optional<Section> section() {
    return Section.open(node, name, new Problems("", ""));
  }
}
