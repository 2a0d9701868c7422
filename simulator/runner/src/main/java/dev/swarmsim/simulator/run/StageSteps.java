package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.docker.Workspace;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.why.Accounts;
import dev.swarmsim.simulator.world.SimWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Takes steps in a world that somebody drives. */
final class StageSteps {
  private final SimWorld world;
  private final Observers observers;
  private final Accounts accounts;
  private final Workspace files;

  StageSteps(SimWorld world, Observers observers, Accounts accounts, Workspace files) {
    this.world = world;
    this.observers = observers;
    this.accounts = accounts;
    this.files = files;
  }

  /**
   * Takes a step now.
   *
   * @param settle lets happen what is due
   * @return what is wrong with it; empty if it was taken
   */
  Optional<String> now(Step step, Runnable settle) {
    var ledger = new Ledger();
    new StepRunner(world, observers, ledger, accounts, files).schedule(List.of(step));
    settle.run();
    return wrong(ledger, 0);
  }

  /**
   * Lets steps come at their times.
   *
   * @param originNanos from when on their times count, in virtual nanoseconds
   */
  void later(List<Step> steps, long originNanos) {
    var shifted = new ArrayList<Step>();
    for (Step step : steps) {
      shifted.add(step.at(Math.max(originNanos + step.atNanos(), world.nowNanos())));
    }
    var ledger = new Ledger();
    new StepRunner(world, observers, ledger, accounts, files).schedule(shifted);
    for (int i = 0; i < shifted.size(); i++) {
      int number = i;
      world
          .queue()
          .at(
              shifted.get(i).atNanos(),
              () -> wrong(ledger, number).ifPresent(text -> tell(steps.get(number), text)));
    }
  }

  private void tell(Step step, String wrong) {
    observers.tell(StoryLine.Kind.CHECK, "", step.action() + " was not taken: " + wrong);
  }

  private static Optional<String> wrong(Ledger ledger, int number) {
    CheckResult result = ledger.results().get(number);
    return result.outcome() == CheckResult.Outcome.BROKEN
        ? Optional.of(result.detail())
        : Optional.empty();
  }
}
