package dev.swarmsim.testkit;

import static dev.swarmsim.simulator.base.text.Durations.SECOND_NANOS;

import dev.swarmsim.simulator.machine.fault.PowerInjector;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.FaultKind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Plays schedules and timelines to their ends, and requires evidence that their faults happened.
 */
final class FaultPlayer {
  private static final long MAX_GRACE_NANOS = Duration.ofDays(1).toNanos();

  private final CheckedStage test;
  private final WorldStage stage;
  private final TestSteps steps;

  /** When the last {@code inject} returned; -1 before the first. */
  private long faultsEndedNanos = -1;

  FaultPlayer(CheckedStage test, TestSteps steps) {
    this.test = test;
    this.stage = test.stage();
    this.steps = steps;
  }

  boolean hasJustEnded() {
    return faultsEndedNanos == stage.nowNanos();
  }

  void inject(FaultSchedule schedule) {
    for (FaultSchedule.Fault fault : schedule.faults()) {
      test.runFor(fault.pause());
      ScheduledStep scheduled =
          steps.schedule(fault.step(steps.nextId(), stage.nowNanos()), _ -> {});
      test.runFor(fault.length());
      awaitStops(() -> false);
      scheduled.skipReason().ifPresent(this::warnOfSkip);
      faultsEndedNanos = stage.nowNanos();
    }
  }

  void inject(FaultTimeline timeline) {
    requireEvidence(play(timeline, () -> false));
    faultsEndedNanos = stage.nowNanos();
  }

  /**
   * Advances time until the faults and commands of a timeline have really ended, or the test has
   * failed.
   */
  List<TestSteps.Played> play(FaultTimeline timeline, BooleanSupplier failing) {
    long originNanos = nextSecondNanos();
    List<TestSteps.Played> played = steps.schedule(timeline, originNanos);
    test.runUntil(
        originNanos + Math.min(timeline.length().toNanos(), timeline.lastMomentNanos()), failing);
    List<ScheduledStep> started = played.stream().flatMap(one -> one.step.stream()).toList();
    started.forEach(one -> test.runUntil(one.step().endNanos(), failing));
    long deadline = stage.nowNanos() + SteppedCluster.COMMAND_TIMEOUT_NANOS;
    for (ScheduledStep one : started) {
      test.runUntil(deadline, () -> one.isDone() || failing.getAsBoolean());
      boolean deferred = FaultCatalogue.has(one.step().action(), FaultKind.Trait.DEFERRED);
      if (deferred && one.hadEffect()) {
        // Its length counts from its effect, which may have been just now.
        test.runUntil(stage.nowNanos() + one.step().forNanos().orElse(0L), failing);
      } else if (deferred && one.skipReason().isEmpty()) {
        test.driver()
            .warn("a crash point was not reached during its timeline, and may strike later");
      }
    }
    awaitStops(failing);
    return played;
  }

  /** An orderly stop outlasts its length if its containers use their grace period. */
  private void awaitStops(BooleanSupplier failing) {
    PowerInjector power = stage.view().faults().power();
    test.runUntil(
        stage.nowNanos() + MAX_GRACE_NANOS,
        () -> !power.delaysARestart() || failing.getAsBoolean());
  }

  /** A timeline starts at a whole second, so that its scenario has readable times. */
  long nextSecondNanos() {
    return (stage.nowNanos() / SECOND_NANOS + 1) * SECOND_NANOS;
  }

  void warnOfSkip(String reason) {
    test.driver().warn("a fault was skipped: " + reason);
  }

  /** Random faults cannot all fit the cluster's state, so a property may skip some, but not all. */
  void requireEvidence(List<TestSteps.Played> played) {
    Optional<PropertyTry> current = PropertyTry.current();
    for (TestSteps.Played one : played) {
      // The coverage of a property reports on drawn faults.
      Optional<String> skipped = one.step.flatMap(ScheduledStep::skipReason);
      if (skipped.isPresent() && one.entry.origin().isEmpty()) {
        if (current.isEmpty()) {
          throw test.untested(
              "\"%s\" could not be injected: %s"
                  .formatted(one.step.orElseThrow().step().action(), skipped.get()));
        }
        warnOfSkip(skipped.get());
      }
    }
    if (played.stream().noneMatch(TestSteps.Played::hadEffect)) {
      current.ifPresent(PropertyTry::discard);
      throw test.untested("no fault had an effect");
    }
  }
}
