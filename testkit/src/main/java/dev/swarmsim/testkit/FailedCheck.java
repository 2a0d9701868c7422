package dev.swarmsim.testkit;

import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.scenario.Claim;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;

/** What failed in a test, and so must fail in its scenario. */
sealed interface FailedCheck {
  /** Returns whether a broken check of a scenario's run is this one. */
  boolean matches(CheckResult broken, ScenarioSpec scenario);

  /**
   * A condition that was false.
   *
   * @param values the condition with the values of its facts
   */
  record Unmet(Claim claim, String values) implements FailedCheck {
    /** A file cannot have a wait without a length. */
    Expectations expectation() {
      boolean instant = claim.toNanos() <= claim.fromNanos();
      return Expectations.none()
          .withClaims(List.of(instant ? Claim.at(claim.fromNanos(), claim.that(), 0) : claim));
    }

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
}
