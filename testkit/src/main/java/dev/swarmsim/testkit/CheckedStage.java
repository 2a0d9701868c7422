package dev.swarmsim.testkit;

import dev.swarmsim.simulator.run.BrokenInvariantException;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.WorldStage;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Advances the time of a test, and builds its failures with their scenarios. */
record CheckedStage(WorldStage stage, StageDriver driver, TestRecording recording) {

  void runFor(Duration time) {
    runTo(stage.nowNanos() + time.toNanos());
  }

  void runTo(long timeNanos) {
    var _ =
        checked(() -> {
          stage.runTo(timeNanos);
          return true;
        });
  }

  void runUntil(long toNanos, BooleanSupplier done) {
    while (stage.nowNanos() < toNanos && !done.getAsBoolean()) {
      runTo(Math.min(toNanos, stage.nextNanos()));
    }
  }

  /** Runs a task that advances time, and reports an invariant that it violates. */
  <T> T checked(Supplier<T> task) {
    try {
      return task.get();
    } catch (BrokenInvariantException broken) {
      var check = new FailedCheck.Invariant(broken.violation().check());
      throw new FailureReport(recording, check, stage.nowNanos()).attachTo(broken);
    }
  }

  /** Returns a failure for lack of evidence. It has no scenario, because a run would pass. */
  AssertionError untested(String text) {
    return driver.failure(stage, RunResult.NOT_CHECKED + text);
  }

  AssertionError failure(String text, FailedCheck check) {
    return new FailureReport(recording, check, stage.nowNanos())
        .attachTo(driver.failure(stage, text));
  }
}
