package dev.swarmsim.testkit;

import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.NodeView;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Claim;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.commandline.Passwords;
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
    Claim expectation() {
      boolean instant = claim.toNanos() <= claim.fromNanos();
      return instant ? Claim.at(claim.fromNanos(), claim.that(), 0) : claim;
    }

    @Override
    public boolean matches(CheckResult broken, ScenarioSpec scenario) {
      return broken.detail().equals(values);
    }
  }

  /**
   * A command or fault.
   *
   * @param index its place in the {@link TestRecording}
   * @param error what it reported; empty for a command that got no response
   */
  record OfStep(int index, Action action, String error) implements FailedCheck {
    String text() {
      return Passwords.hide(action.toString()) + ": " + error;
    }

    @Override
    public boolean matches(CheckResult broken, ScenarioSpec scenario) {
      return broken.detail().contains(error)
          && scenario.steps().stream()
              .anyMatch(step ->
                  step.line() == broken.line()
                      && step.action().toString().equals(action.toString()));
    }
  }

  /**
   * An assertion of the test itself, which a scenario cannot hold.
   *
   * @param nodes the state that the scenario must reach instead
   */
  record Own(List<NodeView> nodes) implements FailedCheck {
    @Override
    public boolean matches(CheckResult broken, ScenarioSpec scenario) {
      return false;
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
