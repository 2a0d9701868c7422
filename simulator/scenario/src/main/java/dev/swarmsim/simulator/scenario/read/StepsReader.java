package dev.swarmsim.simulator.scenario.read;

import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.Trigger;
import dev.swarmsim.simulator.scenario.yaml.input.Problems;
import dev.swarmsim.simulator.scenario.yaml.input.Scalars;
import dev.swarmsim.simulator.scenario.yaml.input.Section;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/** Reads {@code steps:}, which must be in time order and have one action each. */
final class StepsReader {
  private static final Pattern ID = Pattern.compile("[a-z][a-z0-9-]{0,62}");
  private static final List<String> COMMON_KEYS =
      List.of("at", "when", "id", "for", "may-fail", Expectations.MAY_BE_UNTESTED);

  private final Problems problems;
  private final Scalars scalars;
  private final StepActionReader actions;
  private final ConditionReader conditions;
  private final List<Step> steps = new ArrayList<>();
  private final Map<String, Integer> ids = new TreeMap<>();
  private final Map<String, ScenarioCatalogue.ActionEntry> known = new LinkedHashMap<>();
  private final Map<String, Optional<Long>> times = new TreeMap<>();
  private final Set<String> waiting = new HashSet<>();
  private long lastNanos;

  StepsReader(StepActionReader actions, Problems problems) {
    this.problems = problems;
    this.scalars = new Scalars(problems);
    this.actions = actions;
    actions.entries().forEach(entry -> known.put(entry.name(), entry));
    this.conditions = new ConditionReader(actions.vocabulary(), problems);
  }

  List<Step> steps(Node node) {
    for (Node item : scalars.list(node, "steps")) {
      Section.open(item, "a step", problems).ifPresent(this::step);
    }
    return List.copyOf(steps);
  }

  /** Returns the time of each step with an id, even of an invalid step; empty if it has none. */
  Map<String, Optional<Long>> times() {
    return times;
  }

  /** Returns the ids of the steps with {@code when}. */
  Set<String> waiting() {
    return waiting;
  }

  /**
   * Reads a step that must not have a time.
   *
   * @param why the explanation to show if it has one
   */
  Optional<Step> untimed(Node node, String why) {
    Section.open(node, "a step", problems)
        .ifPresent(step -> {
          rejectKey(step, "at", why);
          rejectKey(step, "when", why);
          rejectKey(
              step, Expectations.MAY_BE_UNTESTED, "only a step of a scenario may go untested");
          step(step, Optional.of(0L), Optional.empty());
          actions.rememberOutput(step);
        });
    return steps.stream().findFirst();
  }

  private void rejectKey(Section step, String key, String why) {
    if (step.has(key)) {
      problems.add(step.keyNode(key), "%s; leave out \"%s\"".formatted(why, key));
    }
  }

  private void step(Section step) {
    Optional<Trigger> when = step.get("when").flatMap(conditions::trigger);
    Optional<Long> at =
        step.has("when") && !step.has("at")
            ? Optional.of(lastNanos)
            : step.need("at", "this step", problems).flatMap(n -> scalars.duration(n, "at"));
    at.ifPresent(nanos -> checkOrder(step, nanos));
    step(step, at, when);
    actions.rememberOutput(step);
  }

  private void step(Section step, Optional<Long> at, Optional<Trigger> when) {
    Optional<String> id = step.get("id").flatMap(this::id);
    id.ifPresent(name -> times.put(name, at));
    id.filter(_ -> step.has("when")).ifPresent(waiting::add);
    Optional<Long> lasts = step.get("for").flatMap(n -> scalars.positiveDuration(n, "for"));
    Optional<ScenarioCatalogue.ActionEntry> entry = actionName(step).map(known::get);
    if (entry.isEmpty()) {
      id.ifPresent(actions.faults()::rememberInvalid);
      return;
    }
    checkKeys(step, entry.get());
    Optional<Action> action = actions.action(step, entry.get());
    if (action.isEmpty() || at.isEmpty()) {
      id.ifPresent(actions.faults()::rememberInvalid);
      return;
    }
    boolean mayLast = action.get().endsByItself();
    var read =
        new Step(
            id,
            at.get(),
            action.get(),
            mayLast ? lasts : Optional.empty(),
            step.line(),
            scalars.isSet(step, "may-fail"),
            when,
            scalars.isSet(step, Expectations.MAY_BE_UNTESTED));
    actions.faults().remember(read);
    steps.add(read);
  }

  private void checkOrder(Section step, long nanos) {
    if (nanos < lastNanos) {
      problems.add(
          step.get("at").orElseThrow(),
          "steps must be in time order, but a previous step is at " + Durations.format(lastNanos));
    }
    lastNanos = Math.max(lastNanos, nanos);
  }

  private Optional<String> id(Node node) {
    Optional<String> id =
        scalars.text(node, "id", ID, "a name of lowercase letters, digits and -, as in first-loss");
    if (id.isPresent() && id.get().equals("all")) {
      problems.add(node, "\"all\" cannot be an id: heal uses the word");
      return Optional.empty();
    }
    if (id.isPresent()) {
      int line = node.getStartMark().orElseThrow().getLine() + 1;
      Integer first = ids.putIfAbsent(id.get(), line);
      if (first != null) {
        problems.add(node, "the id \"%s\" is already taken in line %d".formatted(id.get(), first));
        return Optional.empty();
      }
    }
    return id;
  }

  /** Returns the key that names the step's action. */
  private Optional<String> actionName(Section step) {
    List<String> found = step.keys().stream().filter(known::containsKey).toList();
    if (found.size() > 1) {
      problems.add(
          step.keyNode(found.get(1)),
          "a step has one action, and this one already has \"%s\"; write a second step"
              .formatted(found.get(0)));
      return Optional.empty();
    }
    if (found.size() == 1) {
      return Optional.of(found.get(0));
    }
    List<String> unknown =
        step.keys().stream()
            .filter(key -> !COMMON_KEYS.contains(key) && !ScenarioCatalogue.isOption(key))
            .toList();
    if (unknown.isEmpty()) {
      problems.add(
          step.node(),
          "this step has no action; expected one of " + String.join(", ", known.keySet()));
    }
    for (String key : unknown) {
      problems.unknownOf(
          step.keyNode(key), "unknown fault \"" + key + "\"", key, List.copyOf(known.keySet()));
    }
    return Optional.empty();
  }

  private void checkKeys(Section step, ScenarioCatalogue.ActionEntry entry) {
    String action = entry.name();
    var allowed =
        new ArrayList<>(List.of("at", "when", "id", "may-fail", Expectations.MAY_BE_UNTESTED));
    allowed.addAll(entry.options());
    for (String key : step.keys()) {
      if (allowed.contains(key) || key.equals(action)) {
        continue;
      }
      if (isSplitCommand(step, key, entry)) {
        problems.add(
            step.keyNode(key),
            "\"%s\" is not a key; a %s command with a comma or \": \" must be quoted"
                .formatted(key, action));
      } else {
        problems.unknownOf(
            step.keyNode(key), "\"%s\" is not a key of %s".formatted(key, action), key, allowed);
      }
    }
  }

  /** Detects an unquoted command that YAML split at a comma, leaving a key without a value. */
  private static boolean isSplitCommand(
      Section step, String key, ScenarioCatalogue.ActionEntry action) {
    return action.isCommand()
        && step.node() instanceof MappingNode
        && step.get(key).orElseThrow() instanceof ScalarNode value
        && value.getTag().equals(Tag.NULL);
  }
}
