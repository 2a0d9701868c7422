package dev.swarmsim.simulator.run.steps;

import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.scenario.Step;
import java.util.List;
import java.util.Optional;

/**
 * Runs scenario steps one after another on a stage whose time is advanced elsewhere. Unlike those
 * of the stage, its methods may be called from inside an event, and saved outputs carry over.
 */
public final class StepSequence {
  private final Infrastructure world;
  private final Ledger ledger = new Ledger();
  private final StepRunner runner;
  private int started;
  private Optional<String> error = Optional.empty();

  /** Creates a sequence without steps. */
  public StepSequence(StepContext context) {
    world = context.infrastructure();
    runner = new StepRunner(context, ledger);
  }

  /** Schedules a step for the current time. */
  public void start(Step step) {
    int number = ++started;
    error = Optional.empty();
    Optional<String> id = step.id().or(() -> Optional.of("action-" + started));
    runner.schedule(
        List.of(
            new Step(
                id, world.nowNanos(), step.action(), step.forNanos(), step.line(), step.mayFail())),
        (_, problem) -> {
          if (number == started) {
            error = Optional.of(StepVerdict.describe(problem));
          }
        });
  }

  /** Returns whether the latest step has ended. */
  public boolean ended() {
    return !ledger.open(started - 1);
  }

  /** Returns why the latest step failed, or why its expectations were not checked. */
  public Optional<String> error() {
    return error;
  }

  /** Runs a callback as an event after a virtual delay. */
  public void after(long delayNanos, Runnable callback) {
    world.queue().after(delayNanos, callback);
  }
}
