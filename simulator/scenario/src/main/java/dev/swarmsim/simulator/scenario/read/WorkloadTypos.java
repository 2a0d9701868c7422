package dev.swarmsim.simulator.scenario.read;

import dev.swarmsim.simulator.base.text.Suggestions;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ActionTargets;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.ClusterWords;
import dev.swarmsim.simulator.scenario.ContainerFault;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.scenario.expression.WorkloadName;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the workloads and namespaces in conditions and targets that no command, manifest or
 * imported cluster mentions.
 *
 * <p>These are warnings, because controllers derive names. Without namespaces, {@link
 * ScenarioReader} reports errors instead.
 */
public final class WorkloadTypos {
  /** A word, without the final hyphen of a {@code generateName}. */
  private static final Pattern WORD = Pattern.compile("\\w(?:[\\w.-]*\\w)?");

  private final ClusterWords words;
  private final Set<String> mentioned = new LinkedHashSet<>();
  private final Set<Warning> warnings = new LinkedHashSet<>();

  /** A name that is probably mistyped, with its line in the file, from 1. */
  public record Warning(int line, String message) {}

  private WorkloadTypos(ScenarioSpec scenario) {
    words = scenario.orchestrator().words();
    for (Step step : scenario.steps()) {
      if (step.action() instanceof Action.Command command) {
        mention(command.command());
        paths(command.command())
            .flatMap(path -> scenario.files().read(path).stream())
            .forEach(this::mention);
      }
    }
    scenario.exercise().ifPresent(task -> task.solution().forEach(line -> mention(line.text())));
    scenario.files().inline().values().forEach(this::mention);
    scenario.cluster().imported().ifPresent(file -> mention(file.text()));

    mention("default kube-system");
  }

  /** Returns the warnings about a valid scenario, in the order of their lines. */
  public static List<Warning> in(ScenarioSpec scenario) {
    // Random commands may create any name.
    if (!scenario.orchestrator().has(Capability.NAMESPACES) || scenario.swarm().isPresent()) {
      return List.of();
    }
    var typos = new WorkloadTypos(scenario);
    scenario.steps().forEach(typos::checkStep);
    Expectations expect = scenario.expect();
    expect.claims().forEach(one -> typos.checkCondition(one.that(), one.line()));
    expect
        .sometimes()
        .forEach(one -> one.that().ifPresent(that -> typos.checkCondition(that, one.line())));
    return typos.warnings.stream().sorted(Comparator.comparingInt(Warning::line)).toList();
  }

  /** Returns whether a word occurs in a scenario's commands, files or cluster. */
  public static boolean occursIn(ScenarioSpec scenario, String word) {
    return new WorkloadTypos(scenario).isKnown(word);
  }

  /** Returns the parts of a command line that may be paths. */
  private static Stream<String> paths(String line) {
    try {
      return DockerCommandLine.parse(line).stream()
          .flatMap(word -> Stream.of(word.split("^-f|[=,<]", -1)));
    } catch (IllegalArgumentException malformed) {
      // A step may expect its command to be rejected.
      return Stream.empty();
    }
  }

  private void mention(String text) {
    WORD.matcher(text).results().forEach(word -> mentioned.add(word.group()));
  }

  private void checkStep(Step step) {
    step.when().ifPresent(trigger -> checkCondition(trigger.that(), step.line()));
    if (step.mayFail()) {
      return;
    }
    List<String> units =
        switch (step.action()) {
          case ContainerFault.Die fault -> fault.tasks();
          case ContainerFault.Unhealthy fault -> fault.tasks();
          case ContainerFault.Hang fault -> fault.tasks();
          case Action.Resolve lookup -> List.of(lookup.from());
          default -> List.of();
        };
    Stream.concat(
            units.stream(), ActionTargets.of(step.action()).stream().flatMap(WorkloadTypos::units))
        .map(unit ->
            isKnown(WorkloadName.of(unit).name()) ? unit : unit.replaceFirst("\\.[^.]*$", ""))
        .forEach(name -> checkName(name, step.line()));
  }

  private static Stream<String> units(Target target) {
    return switch (target) {
      case Target.WorkerOf(var unit) -> Stream.of(unit);
      case Target.Several(var parts) -> parts.stream().flatMap(WorkloadTypos::units);
      default -> Stream.empty();
    };
  }

  private void checkCondition(Condition condition, int line) {
    condition.services().forEach(name -> checkName(name, line));
  }

  private void checkName(String text, int line) {
    WorkloadName name = WorkloadName.of(text);
    name.namespace()
        .filter(namespace -> !mentioned.contains(namespace))
        .ifPresent(namespace -> warn("namespace", namespace, line));
    if (!isKnown(name.name())) {
      warn(words.workload(), name.name(), line);
    }
  }

  /** Returns whether a name is mentioned, or may be generated from one that is. */
  private boolean isKnown(String name) {
    // With a slot, the name of a replica set or of a cron job's job reads as that of its pod.
    return mentioned.contains(name)
        || words
            .workloadOf(name)
            .or(() -> words.workloadOf(name + words.slotSeparator() + 0))
            .filter(owner -> !owner.equals(name) && isKnown(owner))
            .isPresent();
  }

  private void warn(String noun, String name, int line) {
    warnings.add(
        new Warning(
            line,
            "no command or file of this scenario mentions a %s \"%s\"; %s"
                .formatted(
                    noun,
                    name,
                    Suggestions.nearest(name, mentioned)
                        .map(meant -> "did you mean: " + meant)
                        .orElse("correct the name, or add a step that creates it"))));
  }
}
