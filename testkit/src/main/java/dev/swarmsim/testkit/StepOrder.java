package dev.swarmsim.testkit;

import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.Trigger;
import dev.swarmsim.simulator.scenario.expression.Condition;
import java.util.ArrayList;
import java.util.Optional;

/**
 * Moves a scenario's steps behind the other events of their instants, such as the end of the
 * previous fault. A test acts after these events, and a plain scenario before them.
 */
final class StepOrder {
  private StepOrder() {}

  /** Delays each step by a nanosecond more than the one before it. */
  static ScenarioSpec delayed(ScenarioSpec scenario) {
    var steps = new ArrayList<Step>();
    for (Step step : scenario.steps()) {
      steps.add(step.at(step.atNanos() + steps.size() + 1));
    }
    return scenario
        .but()
        .steps(steps)
        .expect(delayed(scenario.expect(), steps.size()))
        .endsNanos(scenario.endsNanos() + steps.size())
        .build();
  }

  private static Expectations delayed(Expectations expect, long nanos) {
    return expect.withClaims(
        expect.claims().stream().map(claim -> claim.moved(time -> time + nanos)).toList());
  }

  /**
   * Gives each step a trigger that is true. This keeps its time, which seeds some random streams,
   * but puts it only behind the events that are already queued.
   */
  static ScenarioSpec triggered(ScenarioSpec scenario) {
    Condition always = StageDriver.read("true", scenario.cluster());
    Optional<Trigger> when = Optional.of(new Trigger(always, 0, 1));
    var steps = new ArrayList<Step>();
    for (Step step : scenario.steps()) {
      steps.add(
          new Step(
              step.id(),
              step.atNanos(),
              step.action(),
              step.forNanos(),
              0,
              step.mayFail(),
              when,
              false));
    }
    return scenario.but().steps(steps).build();
  }
}
