package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.docker.Workspace;
import dev.swarmsim.simulator.explain.Explanations;
import dev.swarmsim.simulator.scenario.Passwords;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.world.SimWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** Runs scenario steps on a {@link Stage}. */
final class StageSteps {
  private final SimWorld world;
  private final Observers observers;
  private final Explanations explanations;
  private final Workspace files;

  StageSteps(SimWorld world, Observers observers, Explanations explanations, Workspace files) {
    this.world = world;
    this.observers = observers;
    this.explanations = explanations;
    this.files = files;
  }

  /**
   * Runs a step immediately.
   *
   * @param settle executes the events that are due
   * @return the error; empty if the step ran. The error of a command that ends later is logged
   */
  Optional<String> now(Step step, Runnable settle) {
    var ledger = new Ledger();
    var settled = new AtomicBoolean();
    new StepRunner(world, observers, ledger, explanations, files)
        .schedule(
            List.of(step),
            (failed, error) -> {
              if (settled.get()) {
                logFailure(failed, error);
              }
            });
    settle.run();
    settled.set(true);
    return error(ledger, 0);
  }

  /**
   * Schedules steps.
   *
   * @param originNanos the virtual time that their times are relative to
   */
  void later(List<Step> steps, long originNanos) {
    var shifted = new ArrayList<Step>();
    for (Step step : steps) {
      shifted.add(step.at(Math.max(originNanos + step.atNanos(), world.nowNanos())));
    }
    new StepRunner(world, observers, new Ledger(), explanations, files)
        .schedule(shifted, this::logFailure);
  }

  private void logFailure(Step step, String error) {
    observers.log(
        StoryLine.Kind.CHECK, "", Passwords.hide(step.action().toString()) + " failed: " + error);
  }

  private static Optional<String> error(Ledger ledger, int number) {
    CheckResult result = ledger.results().get(number);
    return result.outcome() == CheckResult.Outcome.BROKEN
        ? Optional.of(result.detail())
        : Optional.empty();
  }
}
