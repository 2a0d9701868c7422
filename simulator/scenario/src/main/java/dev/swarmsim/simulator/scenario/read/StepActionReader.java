package dev.swarmsim.simulator.scenario.read;

import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.StoreFault;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.scenario.expression.Vocabulary;
import dev.swarmsim.simulator.scenario.yaml.input.Problems;
import dev.swarmsim.simulator.scenario.yaml.input.Scalars;
import dev.swarmsim.simulator.scenario.yaml.input.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/** Reads a step's action and its keys. */
final class StepActionReader {
  private static final Pattern PORT = Pattern.compile("([1-9][0-9]{0,4})(?:/(tcp|udp|sctp))?");
  private static final Pattern KEPT = Pattern.compile("[A-Z][A-Z0-9_]*");

  private final Problems problems;
  private final Scalars scalars;
  private final TargetReader targets;
  private final FaultReader faults;
  private final Dialects dialects;
  private final List<String> kept = new ArrayList<>();

  StepActionReader(TargetReader targets, Dialects dialects, Problems problems) {
    this.problems = problems;
    this.scalars = new Scalars(problems);
    this.targets = targets;
    this.faults = new FaultReader(targets, problems);
    this.dialects = dialects;
  }

  /** Returns the names that {@code when:} may use: the cluster's nodes and any service. */
  Optional<Vocabulary> vocabulary() {
    return targets.cluster().map(Vocabularies::of);
  }

  /** Returns the reader for faults. */
  FaultReader faults() {
    return faults;
  }

  /**
   * Returns the actions of the language, and the orchestrator's own client if that is none of them.
   */
  List<ScenarioCatalogue.ActionEntry> entries() {
    return targets
        .cluster()
        .map(plan -> ScenarioCatalogue.actions(plan.orchestrator()))
        .orElse(ScenarioCatalogue.actions());
  }

  /** Reads a step's action. */
  Optional<Action> action(Section step, ScenarioCatalogue.ActionEntry entry) {
    String name = entry.name();
    if (entry.needs().filter(needed -> !faults.supports(needed, step, name)).isPresent()) {
      return Optional.empty();
    }
    Node value = step.get(name).orElseThrow();
    return switch (name) {
      case "explain" ->
          scalars
              .text(value, name)
              .map(subject -> new Action.Explain(subject, texts(step, "shows")));
      case "request" -> request(step, value);
      case "resolve" -> resolve(step, value);
      case "shuffle" -> scalars.integer(value, name, 0, 1_000_000).map(Action.Shuffle::new);
      case "skip" -> scalars.positiveDuration(value, name).map(Action.Skip::new);
      default ->
          isFault(step, name)
              ? faults.fault(step, FaultCatalogue.named(name).get())
              : command(
                  step,
                  name,
                  step.has("on") ? on(step, name) : Optional.of(Target.Group.A_LIVE_MANAGER));
    };
  }

  /** The key etcdctl is a fault with one of that fault's words and no expectation. */
  private static boolean isFault(Section step, String name) {
    if (!ScenarioCatalogue.isTool(name)) {
      return FaultCatalogue.named(name).isPresent();
    }
    return FaultCatalogue.named(name).isPresent()
        && Stream.of("shows", "lacks", "refused", "exit", "as").noneMatch(step::has)
        && step.get(name).orElseThrow() instanceof ScalarNode value
        && StoreFault.Command.isNamed(value.getValue());
  }

  /** Reads a step for an orchestrator's client. */
  private Optional<Action> command(Section step, String client, Optional<Target> on) {
    Node value = step.get(client).orElseThrow();
    Optional<String> line =
        scalars
            .text(value, client)
            .map(text ->
                client.equals(ScenarioCatalogue.SHELL)
                    ? text
                    : text.strip().replaceAll("\\s*\\R\\s*", " "));
    if (line.isEmpty()) {
      return Optional.empty();
    }
    Target node = on.orElse(Target.Group.LEADER);
    List<String> shows = texts(step, "shows");
    List<String> lacks = texts(step, "lacks");
    Optional<String> refused = step.get("refused").flatMap(n -> scalars.text(n, "refused"));
    Optional<Integer> exit = step.get("exit").flatMap(n -> scalars.integer(n, "exit", 0, 255));
    Optional<String> as = step.get("as").flatMap(this::keptName);
    var action = new Action.Command(client, node, line.get(), shows, lacks, refused, exit, as);
    checkCommand(value, action);

    return on.map(_ -> action);
  }

  /** Records the name under which a step saves its output, even if the step is invalid. */
  void rememberOutput(Section step) {
    if (step.get("as").orElse(null) instanceof ScalarNode name) {
      kept.add(name.getValue());
    }
  }

  private Optional<Action> request(Section step, Node value) {
    Optional<Target> on = on(step, "a request");
    Optional<Matcher> port =
        scalars
            .text(value, "request", PORT, "a published port, as in 8080 or 53/udp")
            .map(PORT::matcher)
            .filter(Matcher::matches);
    int times = step.get("times").flatMap(n -> scalars.integer(n, "times", 1, 1000)).orElse(1);
    return on.isPresent() && port.isPresent()
        ? Optional.of(
            new Action.Request(
                Integer.parseInt(port.get().group(1)),
                Optional.ofNullable(port.get().group(2)).orElse("tcp"),
                on.get(),
                times,
                texts(step, "shows"),
                texts(step, "lacks")))
        : Optional.empty();
  }

  private Optional<Action> resolve(Section step, Node value) {
    Optional<Target> on = on(step, "a resolve step");
    Optional<String> from =
        step.need("from", "a resolve step", problems).flatMap(n -> scalars.text(n, "from"));
    Optional<String> name = scalars.text(value, "resolve");
    return on.isPresent() && from.isPresent() && name.isPresent()
        ? Optional.of(
            new Action.Resolve(
                name.get(), from.get(), on.get(), texts(step, "shows"), texts(step, "lacks")))
        : Optional.empty();
  }

  private Optional<Target> on(Section step, String what) {
    return step.need("on", what, problems).flatMap(n -> targets.one(n, "on"));
  }

  private void checkCommand(Node value, Action.Command action) {
    if (action.command().startsWith(action.program() + " ")) {
      problems.add(
          value,
          "omit the word %s at the start of the command".formatted(action.program()),
          Optional.of(action.command().substring(action.program().length()).strip()));
      return;
    }
    for (String name : action.mentions()) {
      if (!kept.contains(name)) {
        problems.unknown(value, "no earlier step saves its output as " + name, name, kept);
        return;
      }
    }
    dialects
        .validate(action.program(), action.command())
        .ifPresent(reason -> problems.add(value, reason));
  }

  private Optional<String> keptName(Node node) {
    return scalars.text(node, "as", KEPT, "a name of uppercase letters, digits and _, as in TOKEN");
  }

  private List<String> texts(Section step, String key) {
    return step.get(key).map(n -> scalars.texts(n, key)).orElse(List.of());
  }
}
