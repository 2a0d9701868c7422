package dev.swarmsim.simulator.run.steps;

import dev.swarmsim.simulator.base.text.VirtualTimes;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.CheckResult.Outcome;
import dev.swarmsim.simulator.run.FaultBegan;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.UntestedCheck.Gap;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.run.evaluator.ClaimWatch;
import dev.swarmsim.simulator.run.evaluator.ConditionSubjects;
import dev.swarmsim.simulator.scenario.Claim;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.FaultKind;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * Starts and ends the claims of a scenario at their times, and enters their results in the ledger.
 * A claim that has held is then untested if its run lacked its subject, its step or its span.
 */
public final class ExpectationWatch implements Observer {
  private final SimCluster cluster;
  private final Ledger ledger;
  private final ScenarioSpec scenario;
  private final BiConsumer<Long, Runnable> timetable;
  private final ConditionSubjects subjects;
  private final List<Watched> all = new ArrayList<>();
  private final long untilNanos;
  private LongSupplier endNanos;
  private long neededEndNanos;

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
    this.scenario = scenario;
    this.timetable = timetable;
    this.untilNanos = cluster.setup().options().untilNanos().orElse(Long.MAX_VALUE);
    this.endNanos = scenario::endsNanos;
    this.subjects =
        ConditionSubjects.of(
            cluster, scenario.expect().claims().stream().map(Claim::that).toList());
    scenario.expect().claims().forEach(stated -> all.add(new Watched(stated)));
    for (Watched one : all) {
      if (one.stated.fromStep().isEmpty()) {
        one.schedule(one.stated.fromNanos());
      }
    }
    if (all.stream().anyMatch(one -> one.stated.fromStep().or(one.stated::toStep).isPresent())) {
      cluster.setup().events().add(this);
    }
  }

  /** Lets the open spans last until an end that may move later. */
  public void endWith(LongSupplier nanos) {
    endNanos = nanos;
  }

  /** Returns until when the claims that count from a waiting step need the run to last. */
  public long neededEndNanos() {
    return neededEndNanos;
  }

  /** Returns whether every claim has its result. */
  public boolean isDone() {
    return all.stream().noneMatch(one -> ledger.open(one.number));
  }

  @Override
  public void faultBegan(FaultBegan step) {
    for (Watched one : all) {
      one.stepRan(Optional.of(step.id()), step.timeNanos());
    }
  }

  /** Returns the results so far. One that has held without its subject is undecided. */
  public List<CheckResult> results() {
    List<CheckResult> checks = ledger.results();
    var results = new ArrayList<CheckResult>();
    for (Watched one : all) {
      CheckResult check = checks.get(one.number);
      Optional<String> missing =
          check.outcome() == Outcome.HELD ? one.missingSubject() : Optional.empty();
      results.add(
          missing
              .map(why ->
                  new CheckResult(
                      check.name(), Outcome.UNDECIDED, check.timeNanos(), why, check.line()))
              .orElse(check));
    }
    return results;
  }

  /**
   * Ends a run that no failure has stopped.
   *
   * @param unreacted why the run is too short for the spans that last until its end
   */
  public void close(StepRunner steps, Optional<String> unreacted) {
    for (Watched one : all) {
      one.warnIfTooEarly("the end");
      one.review(steps, unreacted);
    }
  }

  private long nowNanos() {
    return cluster.infrastructure().nowNanos();
  }

  private final class Watched {
    private final Claim stated;
    private final int number;

    /** With the times of this run; empty until its start is known. */
    private Optional<Claim> timed = Optional.empty();

    private Optional<ClaimWatch> watch = Optional.empty();

    /** Why it had nothing to examine at the time of its result. */
    private Optional<String> premature = Optional.empty();

    private boolean reachedItsStep;
    private boolean warned;

    Watched(Claim stated) {
      this.stated = stated;
      this.number = ledger.enter(stated.title(), stated.line(), stated.that());
    }

    void schedule(long fromNanos) {
      Claim claim = stated.startingAt(fromNanos);
      timed = Optional.of(claim);
      if (claim.toNanos() < claim.deadlineNanos()) {
        endsTooEarly(claim.toNanos());
        return;
      }
      timetable.accept(fromNanos, this::start);
      if (claim.form() == Claim.Form.SETTLES) {
        timetable.accept(claim.deadlineNanos(), () -> watch.ifPresent(ClaimWatch::deadline));
      }
      long lastNanos = Math.min(scenario.endsNanos(), untilNanos);
      timetable.accept(
          Math.max(claim.deadlineNanos(), Math.min(claim.toNanos(), lastNanos)), this::endIfOver);
    }

    /** Only the first run of a step counts. */
    void stepRan(Optional<String> id, long nanos) {
      if (stated.fromStep().equals(id) && timed.isEmpty() && ledger.open(number)) {
        schedule(nanos);
        neededEndNanos = Math.max(neededEndNanos, timed.orElseThrow().neededEndNanos());
      }
      if (stated.toStep().equals(id) && !reachedItsStep) {
        reachedItsStep = true;
        if (timed.isEmpty() || nanos < timed.get().deadlineNanos()) {
          endsTooEarly(nanos);
        } else {
          timetable.accept(nanos, () -> end(nanos));
        }
      }
    }

    private void start() {
      if (ledger.open(number)) {
        watch = Optional.of(new ClaimWatch(cluster, timed.orElseThrow(), this::record));
      }
    }

    private void record(CheckResult result) {
      ledger.decide(number, result.outcome(), result.timeNanos().orElseThrow(), result.detail());
      premature =
          subjects
              .stillToCome(stated.that())
              .map(subject ->
                  "%s did not exist yet at %s, when this was decided; %s"
                      .formatted(
                          subject,
                          VirtualTimes.clock(nowNanos()),
                          stated.form() == Claim.Form.EVENTUALLY
                              ? "use settles, or a later start"
                              : "check it later"));
    }

    Optional<String> missingSubject() {
      return subjects.missingIn(stated.that()).or(() -> premature);
    }

    private void endIfOver() {
      long toNanos =
          Math.min(timed.orElseThrow().toNanos(), Math.min(endNanos.getAsLong(), untilNanos));
      if (toNanos > Math.max(scenario.endsNanos(), nowNanos())) {
        timetable.accept(toNanos, this::endIfOver);
      } else {
        end(toNanos);
      }
    }

    private void end(long toNanos) {
      if (watch.isPresent()) {
        boolean open = ledger.open(number);
        boolean held = watch.get().end().outcome() == Outcome.HELD;
        warnIfTooEarly("the deadline");
        Claim claim = timed.orElseThrow();
        if (open && held && claim.hasSpan() && toNanos == claim.fromNanos()) {
          untested(
              Gap.OCCASION,
              "its span is empty: it begins and ends at " + VirtualTimes.clock(claim.fromNanos()));
        }
      }
    }

    private void endsTooEarly(long nanos) {
      untested(
          Gap.OCCASION,
          "its span ended at %s, before its condition was required"
              .formatted(VirtualTimes.clock(nanos)));
    }

    void warnIfTooEarly(String when) {
      if (!warned && watch.filter(ClaimWatch::passedTooEarly).isPresent()) {
        warned = true;
        ledger.warn(number, ClaimWatch.tooEarly(when));
      }
    }

    void review(StepRunner steps, Optional<String> unreacted) {
      boolean open = ledger.open(number);
      if (!open && ledger.results().get(number).outcome() != Outcome.HELD) {
        return;
      }
      Optional<String> missing = missingSubject();
      if (missing.isPresent()) {
        untested(Gap.SUBJECT, missing.get());
        return;
      }
      for (Step step : scenario.steps()) {
        Optional<String> whyNot =
            dependsOn(step) ? steps.whyNotHappened(step.id().orElseThrow()) : Optional.empty();
        if (whyNot.isPresent()) {
          ledger.untested(
              number,
              nowNanos(),
              Gap.OCCASION,
              "it depends on the step \"%s\", which did not happen: %s"
                  .formatted(step.id().get(), whyNot.get()),
              stated.mayBeUntested() || step.mayBeUntested());
          return;
        }
      }
      if (!open && hadNoFault(steps)) {
        return;
      }
      boolean lastedUntilTheEnd =
          !open
              && timed.orElseThrow().toNanos() > nowNanos()
              && stated.hasSpan()
              && !reachedItsStep;
      if (open) {
        untested(
            Gap.OCCASION,
            "the run ended at %s, before its deadline".formatted(VirtualTimes.clock(nowNanos())));
      } else if (lastedUntilTheEnd) {
        unreacted.ifPresent(why -> untested(Gap.TIME, "it held so far, but " + why));
      }
    }

    /**
     * Leaves the claim untested if the file has faults before its end, and no fault has happened.
     */
    private boolean hadNoFault(StepRunner steps) {
      Claim claim = timed.orElseThrow();
      var missed = new ArrayList<Step>();
      String why = "";
      for (int i = 0; i < scenario.steps().size(); i++) {
        Step step = scenario.steps().get(i);
        boolean breaks =
            step.action() instanceof Fault
                && !FaultCatalogue.has(step.action(), FaultKind.Trait.RECOVERY);
        Optional<String> whyNot = steps.whyNotApplied(step.id().orElse("step " + (i + 1)));
        if (breaks && whyNot.isEmpty()) {
          return false;
        } else if (breaks && step.line() > 0 && step.atNanos() <= claim.toNanos()) {

          missed.add(step);
          why = "none of the faults happened; \"%s\": %s".formatted(step.action(), whyNot.get());
        }
      }
      if (!missed.isEmpty()) {
        boolean allowed = stated.mayBeUntested() || missed.stream().allMatch(Step::mayBeUntested);
        ledger.untested(number, nowNanos(), Gap.OCCASION, why, allowed);
      }
      return !missed.isEmpty();
    }

    /** A drawn step has no line, and has the time of a claim only by chance. */
    private boolean dependsOn(Step step) {
      if (step.id().isEmpty()) {
        return false;
      } else if (step.when().isPresent()) {
        return step.id().equals(stated.fromStep())
            || (step.id().equals(stated.toStep()) && !reachedItsStep);
      }
      return stated.fromStep().isEmpty() && step.line() > 0 && step.atNanos() == stated.fromNanos();
    }

    private void untested(Gap gap, String why) {
      ledger.untested(number, nowNanos(), gap, why, stated.mayBeUntested());
    }
  }
}
