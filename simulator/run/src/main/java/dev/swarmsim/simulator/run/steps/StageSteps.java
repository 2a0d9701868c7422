package dev.swarmsim.simulator.run.steps;

import dev.swarmsim.simulator.machine.Injection;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.commandline.Passwords;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Runs scenario steps on a stage. */
public final class StageSteps {
  private static final String FAILED = " failed: ";

  private final StepContext context;

  public StageSteps(StepContext context) {
    this.context = context;
  }

  /**
   * Runs a step immediately.
   *
   * @param settle executes the events that are due
   * @param injections receives the result of a fault
   * @return the error; empty if the step ran. The error of a command that ends later is logged
   */
  public Optional<String> now(Step step, Runnable settle, Consumer<Injection> injections) {
    var ledger = new Ledger();
    var settled = new AtomicBoolean();
    var runner = new StepRunner(context, ledger);
    runner.onInjection(injections);
    runner.schedule(
        List.of(step),
        (failed, error) -> {
          // The result below has only a failure.
          if (settled.get() || error.outcome() == CheckResult.Outcome.UNDECIDED) {
            logFailure(failed, error);
          }
        });
    settle.run();
    settled.set(true);
    return error(ledger, 0);
  }

  /** Like {@link #now}, but it is also an error if a fault misses all its targets. */
  public Optional<String> strictly(Step step, Runnable settle) {
    var injections = new ArrayList<Injection>();
    return now(step, settle, injections::add).or(() -> firstMiss(injections));
  }

  /** Like {@link #strictly}, for a fault in the current event. */
  public Optional<String> immediately(Step step) {
    var ledger = new Ledger();
    var injections = new ArrayList<Injection>();
    var runner = new StepRunner(context, ledger);
    runner.onInjection(injections::add);
    runner.runNow(step);
    return error(ledger, 0).or(() -> firstMiss(injections));
  }

  private static Optional<String> firstMiss(List<Injection> injections) {
    return injections.stream().filter(Injection::missed).findFirst().map(StageSteps::miss);
  }

  private static String miss(Injection missed) {
    return missed.misses().stream()
        .map(Injection.Miss::reason)
        .collect(Collectors.joining("; ", "the fault had no effect: ", ""));
  }

  /**
   * Schedules steps.
   *
   * @param originNanos the virtual time that their times are relative to
   * @param takeTurns see {@link StepRunner#takeTurns}
   */
  public void later(List<Step> steps, long originNanos, boolean takeTurns) {
    var shifted = new ArrayList<Step>();
    for (Step step : steps) {
      shifted.add(
          step.at(Math.max(originNanos + step.atNanos(), context.infrastructure().nowNanos())));
    }
    var runner = new StepRunner(context, new Ledger());
    if (takeTurns) {
      runner.takeTurns();
    }
    runner.schedule(shifted, this::logFailure);
  }

  private void logFailure(Step step, CheckResult error) {
    context.log(
        RunLogLine.Kind.CHECK,
        "",
        Passwords.hide(step.action().toString()) + FAILED + StepVerdict.describe(error));
  }

  /** Returns whether a line of the log reports a step that has failed after its start. */
  public static boolean isLateFailure(RunLogLine line) {
    return line.kind() == RunLogLine.Kind.CHECK && line.text().contains(FAILED);
  }

  private static Optional<String> error(Ledger ledger, int number) {
    CheckResult result = ledger.results().get(number);
    return result.outcome() == CheckResult.Outcome.BROKEN
        ? Optional.of(result.detail())
        : Optional.empty();
  }
}
