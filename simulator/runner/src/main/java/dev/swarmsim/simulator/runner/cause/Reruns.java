package dev.swarmsim.simulator.runner.cause;

import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.UntestedCheck;
import dev.swarmsim.simulator.run.reason.FailureReason;
import dev.swarmsim.simulator.runner.diagnosis.ReasonWatch;
import dev.swarmsim.simulator.runner.shrink.OrderedExecutor;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;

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
  private final Optional<OrderedExecutor> workers;
  private int runs;
  private long events;

  /** Thrown instead of a run that the budget does not cover. */
  static final class ExhaustedException extends RuntimeException {}

  record Variant(ScenarioSpec scenario, RunOptions options) {}

  /** A run that is not counted yet, and its cost. */
  private record Played(Rerun rerun, long events) {}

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
   * @param workers run variants ahead; their deadline ends the budget early
   */
  Reruns(RunResult original, long maxEvents, Optional<OrderedExecutor> workers) {
    this.maxEvents = maxEvents;
    this.workers = workers;
    this.eventsOfWholeRun = original.events();
  }

  Rerun run(Variant variant) {
    return counted(() -> play(variant));
  }

  /**
   * Tests items in order, and returns whether one is accepted before half of the budget is spent.
   * The other half is kept for runs that decide a finding.
   *
   * @param test gets the run of the item's variant. That counts only if the test asks for it, so
   *     the result does not depend on the workers
   */
  <T> boolean anyOf(
      List<T> items, Function<T, Variant> variant, BiPredicate<T, Supplier<Rerun>> test) {
    if (workers.isEmpty() || isHalfSpent()) {
      return items.stream()
          .anyMatch(item -> !isHalfSpent() && test.test(item, () -> run(variant.apply(item))));
    }
    List<Callable<Map.Entry<T, Played>>> ahead =
        items.stream()
            .<Callable<Map.Entry<T, Played>>>map(
                item -> () -> Map.entry(item, play(variant.apply(item))))
            .toList();
    var accepted = new AtomicBoolean();
    var _ =
        workers
            .get()
            .until(
                ahead,
                next -> {
                  accepted.set(test.test(next.getKey(), () -> counted(next::getValue)));
                  return accepted.get() || isHalfSpent();
                });
    return accepted.get();
  }

  private boolean isHalfSpent() {
    return runs > MAX_RUNS / 2 || events > maxEvents / 2;
  }

  private Rerun counted(Supplier<Played> run) {
    if (runs >= MAX_RUNS
        || events + eventsOfWholeRun > maxEvents
        || workers.filter(OrderedExecutor::timedOut).isPresent()) {
      throw new ExhaustedException();
    }
    Played played = run.get();
    runs++;
    events += played.events();
    return played.rerun();
  }

  private Played play(Variant variant) {
    ScenarioSpec scenario = variant.scenario();
    RunOptions options = variant.options();
    var reasons = new ReasonWatch();
    NetworkModel.Wire wire = options.wire().orElse(scenario.network().wireOfManyRuns());
    long setUp = EVENTS_PER_MACHINE * scenario.cluster().names().size();
    try {
      RunResult result = ScenarioRunner.run(scenario, options.withWire(wire).watchedBy(reasons));
      var rerun = new Rerun(result.held(), result.checks(), reasons.failures(), reasons.untested());
      return new Played(rerun, setUp + result.events());
    } catch (IllegalStateException | IllegalArgumentException unplayable) {
      // A variant that cannot be played shows nothing, and must not hide the original's verdict.
      var nothing = new Rerun(false, List.of(), List.of(), List.of());
      return new Played(nothing, setUp + eventsOfWholeRun);
    }
  }
}
