package dev.swarmsim.simulator.cluster.steps;

import dev.swarmsim.simulator.cluster.SimCluster;
import dev.swarmsim.simulator.cluster.evaluator.ClaimWatch;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.scenario.Claim;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.ObjIntConsumer;

/**
 * Starts and ends the claims of a scenario at their times, and enters their results in the ledger.
 */
public final class ExpectationWatch {
  private final SimCluster cluster;
  private final Ledger ledger;
  private final long plannedEndNanos;
  private final long endNanos;
  private final List<Watched> all = new ArrayList<>();
  private int open;

  /** Watches the claims of the cluster's scenario. */
  public ExpectationWatch(SimCluster cluster, Ledger ledger) {
    this(
        cluster,
        ledger,
        cluster.setup().scenario(),
        cluster.infrastructure().queue().instants()::atEndOf);
  }

  /**
   * @param timetable schedules an action for a time of the scenario
   */
  public ExpectationWatch(
      SimCluster cluster,
      Ledger ledger,
      ScenarioSpec scenario,
      BiConsumer<Long, Runnable> timetable) {
    this.cluster = cluster;
    this.ledger = ledger;
    this.plannedEndNanos = scenario.endsNanos();
    this.endNanos =
        Math.min(
            scenario.endsNanos(), cluster.setup().settings().untilNanos().orElse(Long.MAX_VALUE));
    for (Claim claim : scenario.expect().claims()) {
      var watched = new Watched(claim);
      all.add(watched);
      open++;
      timetable.accept(claim.fromNanos(), watched::start);
      if (claim.form() == Claim.Form.SETTLES) {
        timetable.accept(claim.deadlineNanos(), () -> watched.watch.orElseThrow().deadline());
      }
      timetable.accept(
          Math.max(claim.deadlineNanos(), Math.min(claim.toNanos(), endNanos)), watched::end);
    }
  }

  /** Returns whether every claim has its result. */
  public boolean isDone() {
    return open == 0;
  }

  /** Ends a complete run. */
  public void close() {
    all.forEach(watched -> watched.warnIfTooEarly("the end"));
  }

  /** Passes each claim that has held to a consumer, with the number of its check. */
  public void forEachHeld(ObjIntConsumer<Claim> consumer) {
    List<CheckResult> results = ledger.results();
    for (Watched one : all) {
      if (results.get(one.number).outcome() == CheckResult.Outcome.HELD) {
        consumer.accept(one.claim, one.number);
      }
    }
  }

  private final class Watched {
    private final Claim claim;
    private final int number;
    private Optional<ClaimWatch> watch = Optional.empty();
    private boolean warned;

    Watched(Claim claim) {
      this.claim = claim;
      this.number = ledger.enter(claim.title(), claim.line(), claim.that());
    }

    void start() {
      watch = Optional.of(new ClaimWatch(cluster, claim, this::record));
    }

    void record(CheckResult result) {
      open--;
      ledger.decide(number, result.outcome(), result.timeNanos().orElseThrow(), result.detail());
    }

    void end() {
      boolean held = watch.orElseThrow().end().outcome() == CheckResult.Outcome.HELD;
      warnIfTooEarly("the deadline");
      if (held && Math.min(claim.toNanos(), plannedEndNanos) > endNanos) {
        ledger.note(
            Ledger.NOT_CHECKED, number, "it held so far, but the run was stopped before its end");
      }
    }

    void warnIfTooEarly(String when) {
      if (!warned && watch.filter(ClaimWatch::passedTooEarly).isPresent()) {
        warned = true;
        ledger.note(Ledger.WARNING, number, ClaimWatch.tooEarly(when));
      }
    }
  }
}
