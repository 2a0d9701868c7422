package dev.swarmsim.simulator.runner.verdict;

import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.steps.ExpectationWatch;
import dev.swarmsim.simulator.runner.diagnosis.PendingReaction;
import dev.swarmsim.simulator.runner.diagnosis.ReactionWait;
import dev.swarmsim.simulator.scenario.Claim;
import dev.swarmsim.simulator.scenario.ScenarioEnd;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.expression.Condition;
import java.util.ArrayList;
import java.util.Optional;

/**
 * Decides when a run ends. Without {@code ends}, it lasts until the cluster has reacted to its
 * steps, or a check has failed.
 */
final class RunEnd {
  private final ScenarioSpec scenario;
  private final WorldStage stage;
  private final RunLoop loop;
  private final ExpectationWatch expectations;
  private final long untilNanos;
  private final boolean fixed;

  /** Empty if not needed, as for a liveness test or an exercise, which do their own waiting. */
  private final Optional<ReactionWait> wait;

  RunEnd(
      ScenarioSpec scenario,
      WorldStage stage,
      RunLoop loop,
      ExpectationWatch expectations,
      long untilNanos) {
    this.scenario = scenario;
    this.stage = stage;
    this.loop = loop;
    this.expectations = expectations;
    this.untilNanos = untilNanos;
    this.fixed = ScenarioEnd.isFixed(scenario) || scenario.replay().isPresent();
    var conditions = new ArrayList<Condition>();
    for (Claim claim : scenario.expect().claims()) {
      if (claim.toNanos() == Long.MAX_VALUE) {
        conditions.add(claim.that());
      }
    }
    boolean matters = !fixed || !conditions.isEmpty();
    if (!fixed) {
      scenario.steps().forEach(step -> step.when().ifPresent(when -> conditions.add(when.that())));
    }
    this.wait =
        matters && scenario.liveness().isEmpty() && scenario.exercise().isEmpty()
            ? Optional.of(new ReactionWait(stage.cluster(), conditions))
            : Optional.empty();
  }

  /** Returns the time until which the run lasts at least. Call it between any two instants. */
  long nanos() {
    return Math.min(untilNanos, plannedNanos());
  }

  private long plannedNanos() {
    long standard = scenario.endsNanos();
    if (loop.ledger().hasFailure()) {
      return Math.max(standard, stage.nowNanos());
    }
    // A step that its own effect triggers again must not prolong the run for ever.
    long lastStepNanos = Math.min(loop.steps().lastNanos(), standard + PendingReaction.MAX_NANOS);
    long unchangedUntilNanos = Math.min(stage.nextNanos() - 1, fixed ? standard : untilNanos);
    long reactedNanos =
        wait.isPresent() ? wait.get().endNanos(lastStepNanos, unchangedUntilNanos) : 0;
    return fixed
        ? standard
        : Math.max(standard, Math.max(reactedNanos, expectations.neededEndNanos()));
  }

  /** Returns whether the options stop the run before the scenario's end. */
  boolean isStoppedEarly() {
    return untilNanos < scenario.endsNanos();
  }

  /** Says why the run is too short for a condition that must hold until its end. */
  Optional<String> shortfall() {
    if (isStoppedEarly()) {
      return Optional.of("the run was stopped before its end");
    }
    return wait.flatMap(ReactionWait::pending)
        .map(reaction ->
            "the run ended before the cluster had reacted: %s. %s, or end the span with \"to\""
                .formatted(reaction, fixed ? "Remove \"ends\"" : "Set a later \"ends\""));
  }
}
