package dev.swarmsim.simulator.runner.shrink;

import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Claim;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.LinkFault;
import dev.swarmsim.simulator.scenario.ScenarioEnd;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntUnaryOperator;

/** Edits of steps and times that keep a scenario consistent. */
final class ScenarioEdits {
  private ScenarioEdits() {}

  /** Replaces the steps, sorting them by time and dropping heals of removed steps. */
  static ScenarioSpec withSteps(ScenarioSpec scenario, List<Step> steps) {
    var ids = new TreeSet<String>();
    steps.forEach(step -> step.id().ifPresent(ids::add));
    var sorted = new ArrayList<Step>();
    steps.stream().filter(step -> !healsNothing(step, ids)).forEach(sorted::add);
    sorted.sort(Comparator.comparingLong(Step::atNanos));
    return scenario.but().steps(sorted).build();
  }

  private static boolean healsNothing(Step step, Set<String> ids) {
    return step.action() instanceof LinkFault.Heal heal
        && heal.step().filter(id -> !ids.contains(id)).isPresent();
  }

  /** Removes one step. */
  @SuppressWarnings("ReferenceEquality") // Distinct steps may be equal.
  static ScenarioSpec without(ScenarioSpec scenario, Step step) {
    return withSteps(scenario, scenario.steps().stream().filter(s -> s != step).toList());
  }

  /** Replaces one step. */
  @SuppressWarnings("ReferenceEquality") // Distinct steps may be equal.
  static ScenarioSpec replaced(ScenarioSpec scenario, Step step, Step other) {
    return withSteps(scenario, scenario.steps().stream().map(s -> s == step ? other : s).toList());
  }

  /**
   * Sets the default end if that includes the failure, otherwise the next full second after the
   * failure.
   *
   * @param failureNanos when it fails, in virtual nanoseconds
   */
  static ScenarioSpec endingAfter(ScenarioSpec scenario, long failureNanos) {
    long last = scenario.lastMentionedNanos();
    long standard = scenario.standardEndNanos();
    long second = 1_000_000_000L;
    long next = Math.max(last, (failureNanos + second) / second * second);
    return scenario
        .but()
        .endsNanos(standard >= failureNanos ? standard : next)
        .end(ScenarioEnd.BY_TIME)
        .build();
  }

  /** Gives each step its position as its line. */
  static ScenarioSpec numbered(ScenarioSpec scenario) {
    return withLines(scenario, index -> index + 1);
  }

  /** Gives the steps of a scenario the lines that they had before it was written and read. */
  static ScenarioSpec withLinesOf(ScenarioSpec written, ScenarioSpec read) {
    return withLines(read, index -> written.steps().get(index).line());
  }

  private static ScenarioSpec withLines(ScenarioSpec scenario, IntUnaryOperator lines) {
    var steps = new ArrayList<Step>();
    for (Step step : scenario.steps()) {
      int line = lines.applyAsInt(steps.size());
      steps.add(
          new Step(
              step.id(),
              step.atNanos(),
              step.action(),
              step.forNanos(),
              line,
              step.mayFail(),
              step.when(),
              false));
    }
    // What may go untested has no effect on a failure.
    Expectations expect = scenario.expect();
    return scenario
        .but()
        .steps(steps)
        .expect(expect.withClaims(expect.claims().stream().map(Claim::required).toList()))
        .seen(scenario.seen())
        .replay(scenario.replay())
        .build();
  }

  static Step at(Step step, long atNanos) {
    return copy(step, step.id(), atNanos, step.action(), step.forNanos());
  }

  static Step doing(Step step, Action action) {
    return copy(step, step.id(), step.atNanos(), action, step.forNanos());
  }

  /** Replaces a step's {@code when:} with the time at which it fired. */
  static Step happening(Step step, long atNanos, Action action) {
    return new Step(step.id(), atNanos, action, step.forNanos(), step.line(), step.mayFail());
  }

  static Step lasting(Step step, Optional<Long> forNanos) {
    return copy(step, step.id(), step.atNanos(), step.action(), forNanos);
  }

  static Step nameless(Step step) {
    return copy(step, Optional.empty(), step.atNanos(), step.action(), step.forNanos());
  }

  private static Step copy(
      Step step, Optional<String> id, long atNanos, Action action, Optional<Long> forNanos) {
    return new Step(
        id,
        atNanos,
        action,
        forNanos,
        step.line(),
        step.mayFail(),
        step.when(),
        step.mayBeUntested());
  }

  /** Returns the expectations with other named checks. */
  static Expectations checking(Expectations expect, List<Expectations.NamedCheck> checks) {
    return new Expectations(checks, expect.claims(), expect.sometimes(), expect.history());
  }
}
