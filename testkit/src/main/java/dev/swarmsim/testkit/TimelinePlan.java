package dev.swarmsim.testkit;

import dev.swarmsim.simulator.base.time.RandomStreams;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.steps.StepVerdict;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ActionTargets;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.Problem;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.SwarmPlan;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.scenario.Template;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The settings of {@link Timelines}, and the parsers for their texts. The fields are mutable, but
 * {@code Timelines} changes them only in a fresh copy.
 */
final class TimelinePlan {
  private static final int VALIDATED_DRAWS = 12;

  final ClusterLayout cluster;
  final boolean datagrams;

  /** Empty for the defaults, as are the targets and the moments. */
  List<SwarmPlan.Kind> kinds = List.of();

  List<Target> targets = List.of();
  Optional<List<String>> moments = Optional.empty();
  List<String> commands = List.of();
  long minNanos = Duration.ofMillis(100).toNanos();
  long maxNanos;
  int maxFaults = 8;
  int maxCommands = 8;

  TimelinePlan(ScenarioSpec scenario, Duration longest) {
    cluster = scenario.cluster();
    datagrams = scenario.network().datagrams().isPresent();
    maxNanos = longest.toNanos();
  }

  TimelinePlan(TimelinePlan other) {
    cluster = other.cluster;
    datagrams = other.datagrams;
    kinds = other.kinds;
    targets = other.targets;
    moments = other.moments;
    commands = other.commands;
    minNanos = other.minNanos;
    maxNanos = other.maxNanos;
    maxFaults = other.maxFaults;
    maxCommands = other.maxCommands;
  }

  SwarmPlan.Kind kind(String text) {
    try {
      return ScenarioRunner.reader().randomKind(cluster, text);
    } catch (ScenarioException invalid) {
      throw new IllegalArgumentException(invalid.getMessage(), invalid);
    }
  }

  Target target(String text) {
    try {
      return ActionTargets.of(
              ScenarioRunner.reader().step(cluster, "{crash: " + text + "}", "", 0).action())
          .getFirst();
    } catch (ScenarioException invalid) {
      Problem first = invalid.problems().getFirst();
      throw new IllegalArgumentException(
          "the target \"%s\": %s%s"
              .formatted(
                  text,
                  first.message(),
                  first.suggestion().map(near -> "; did you mean: " + near).orElse("")),
          invalid);
    }
  }

  void validateCommand(String template) {
    RandomGenerator random = new RandomStreams(0).stream("validation");
    for (int i = 1; i <= VALIDATED_DRAWS; i++) {
      Step step = command(template, i, random);
      if (!(step.action() instanceof Action.Command command)) {
        throw new IllegalArgumentException(
            template + " is not a command; a fault belongs to kinds");
      } else if (StepVerdict.expectsOutput(step)
          || command.as().isPresent()
          || (!step.mayFail() && template.contains("may-fail"))) {
        throw new IllegalArgumentException(
            template
                + ": a command among faults can end in any way; remove shows, lacks, refused, exit,"
                + " as and may-fail: false, and read its result from commands()");
      }
    }
  }

  /** Fills the placeholders of a command, and reads it. */
  Step command(String template, int number, RandomGenerator random) {
    String text = template.replace("{n}", Integer.toString(number));
    // The braces of a step are not a placeholder.
    String step =
        text.startsWith("{")
            ? "{" + new Template.Text(text.substring(1)).filled(random)
            : "{on: a-live-manager, %s: %s}"
                .formatted(cluster.orchestrator().client(), new Template.Text(text).draw(random));
    return StageDriver.step(cluster, step, "", 0);
  }
}
