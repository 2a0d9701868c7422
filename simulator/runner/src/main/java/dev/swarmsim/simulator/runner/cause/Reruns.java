package dev.swarmsim.simulator.runner.cause;

import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.UntestedCheck;
import dev.swarmsim.simulator.run.reason.FailureReason;
import dev.swarmsim.simulator.runner.diagnosis.ReasonWatch;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Runs variants of a scenario within a budget. The budget counts runs and events, and not real
 * time, so an explanation is the same on every machine.
 */
final class Reruns {
  static final int MAX_RUNS = 100;
  static final long MAX_EVENTS = 1_000_000;

  /** Setting up a machine, with what an import has put on it, takes about as long as these. */
  private static final long EVENTS_PER_MACHINE = 200;

  private final long eventsOfWholeRun;
  private final long maxEvents;
  private final BooleanSupplier stopped;
  private int runs;
  private long events;

  /** Thrown instead of a run that the budget does not cover. */
  static final class ExhaustedException extends RuntimeException {}

  /** The result of a variant, and the reasons of its failures. */
  record Rerun(
      boolean held,
      List<CheckResult> checks,
      List<FailureReason> failures,
      List<UntestedCheck> untested) {
    /** Returns how it has failed a check of the original run. */
    Optional<FailureReason> failureOf(CheckResult check) {
      return failures.stream().filter(failure -> isSame(failure.check(), check)).findFirst();
    }

    /** A variant is cut short, and may lack the check's occasion, so untested counts too. */
    boolean passes(CheckResult check) {
      return untested.stream().anyMatch(one -> isSame(one.check(), check))
          || checks.stream()
              .anyMatch(one -> isSame(one, check) && one.outcome() == CheckResult.Outcome.HELD);
    }

    boolean lacksSubjectOf(CheckResult check) {
      return untested.stream()
          .anyMatch(one -> isSame(one.check(), check) && one.gap() == UntestedCheck.Gap.SUBJECT);
    }

    private static boolean isSame(CheckResult one, CheckResult other) {
      return one.line() == other.line() && one.name().equals(other.name());
    }
  }

  /**
   * @param stopped ends the budget early
   */
  Reruns(RunResult original, long maxEvents, BooleanSupplier stopped) {
    this.maxEvents = maxEvents;
    this.stopped = stopped;
    this.eventsOfWholeRun = original.events();
  }

  /** Returns whether what is left should be kept for runs that decide a finding. */
  boolean isHalfSpent() {
    return runs > MAX_RUNS / 2 || events > maxEvents / 2;
  }

  Rerun run(ScenarioSpec scenario, RunOptions options) {
    if (runs >= MAX_RUNS || events + eventsOfWholeRun > maxEvents || stopped.getAsBoolean()) {
      throw new ExhaustedException();
    }
    var reasons = new ReasonWatch();
    NetworkModel.Wire wire = options.wire().orElse(scenario.network().wireOfManyRuns());
    runs++;
    events += EVENTS_PER_MACHINE * scenario.cluster().names().size();
    try {
      RunResult result = ScenarioRunner.run(scenario, options.withWire(wire).watchedBy(reasons));
      events += result.events();
      return new Rerun(result.held(), result.checks(), reasons.failures(), reasons.untested());
    } catch (IllegalStateException | IllegalArgumentException unplayable) {
      // A variant that cannot be played shows nothing, and must not hide the original's verdict.
      events += eventsOfWholeRun;
      return new Rerun(false, List.of(), List.of(), List.of());
    }
  }
}
