package dev.swarmsim.simulator.runner.shrink;

import static dev.swarmsim.simulator.base.text.Durations.SECOND_NANOS;

import dev.swarmsim.simulator.scenario.LivenessPlan;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Shrink pass that moves the liveness {@code heal} closer to the last step. The time allowed for
 * recovery stays: with less, a merely slow swarm would show the same failure.
 */
final class EarlierHealing implements Pass {
  private static final List<Long> GAPS = List.of(SECOND_NANOS, 5 * SECOND_NANOS, 20 * SECOND_NANOS);

  @Override
  public String name() {
    return "earlier healing";
  }

  @Override
  public void improve(CandidateTester tester) {
    ScenarioSpec best = tester.best();
    if (best.liveness().isEmpty()) {
      return;
    }
    LivenessPlan plan = best.liveness().get();
    long last = best.steps().stream().mapToLong(Step::atNanos).max().orElse(0);
    var candidates = new ArrayList<ScenarioSpec>();
    for (long gap : GAPS) {
      if (last + gap < plan.healNanos()) {
        candidates.add(healing(best, plan, last + gap));
      }
    }
    tester.improve(candidates);
  }

  private static ScenarioSpec healing(ScenarioSpec from, LivenessPlan plan, long healNanos) {
    var earlier =
        new LivenessPlan(
            healNanos, plan.core(), plan.withinNanos(), plan.mayBeUntested(), plan.line());
    ScenarioSpec healed = from.but().liveness(Optional.of(earlier)).build();
    return ScenarioEdits.endingAfter(healed, earlier.endNanos());
  }
}
