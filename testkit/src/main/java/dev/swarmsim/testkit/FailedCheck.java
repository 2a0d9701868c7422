package dev.swarmsim.testkit;

import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.expression.Condition;
import java.util.List;
import java.util.Optional;

/** What failed in a test, and so must fail in its scenario. */
sealed interface FailedCheck {
  /** Returns whether a broken check of a scenario's run is this one. */
  boolean matches(CheckResult broken, ScenarioSpec scenario);

  /**
   * A condition that was false.
   *
   * @param values the condition with the values of its facts
   */
  record Unmet(Expectations expectation, String values) implements FailedCheck {
    @Override
    public boolean matches(CheckResult broken, ScenarioSpec scenario) {
      return broken.detail().equals(values);
    }
  }

  /**
   * The latest command or fault.
   *
   * @param error what it reported; empty for a command that got no response
   */
  record LastStep(String error) implements FailedCheck {
    @Override
    public boolean matches(CheckResult broken, ScenarioSpec scenario) {
      return broken.line() == scenario.steps().getLast().line() && broken.detail().contains(error);
    }
  }

  /** A built-in or custom check. */
  record Invariant(String name) implements FailedCheck {
    @Override
    public boolean matches(CheckResult broken, ScenarioSpec scenario) {
      return broken.name().equals(RunResult.title(name));
    }
  }

  static Expectations at(long timeNanos, Condition that) {
    var at = List.of(new Expectations.Moment(timeNanos, that, 0));
    return new Expectations(
        List.of(), List.of(), List.of(), at, List.of(), List.of(), Optional.empty());
  }

  static Expectations always(long fromNanos, long toNanos, Condition that) {
    if (toNanos <= fromNanos) {
      return at(fromNanos, that);
    }
    var always = List.of(new Expectations.During(fromNanos, toNanos, that, 0));
    return new Expectations(
        List.of(), always, List.of(), List.of(), List.of(), List.of(), Optional.empty());
  }

  static Expectations eventually(long fromNanos, long toNanos, Condition that) {
    if (toNanos <= fromNanos) {
      return at(fromNanos, that);
    }
    var eventually = List.of(new Expectations.Eventually(fromNanos, toNanos - fromNanos, that, 0));
    return new Expectations(
        List.of(), List.of(), List.of(), List.of(), eventually, List.of(), Optional.empty());
  }
}
