package dev.swarmsim.simulator.runner.shrink;

import static dev.swarmsim.simulator.base.text.Durations.SECOND_NANOS;

import dev.swarmsim.simulator.scenario.ClientsPlan;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import java.util.ArrayList;
import java.util.List;

/** Shrink pass that shortens the gaps between steps. */
final class EarlierSteps implements Pass {
  private static final List<Long> GAPS =
      List.of(
          0L,
          SECOND_NANOS,
          2 * SECOND_NANOS,
          5 * SECOND_NANOS,
          10 * SECOND_NANOS,
          20 * SECOND_NANOS,
          30 * SECOND_NANOS);

  /** The first step waits until the swarm has been formed. */
  private static final List<Long> FIRST_GAPS =
      List.of(5 * SECOND_NANOS, 10 * SECOND_NANOS, 20 * SECOND_NANOS);

  @Override
  public String name() {
    return "earlier steps";
  }

  @Override
  public void improve(CandidateTester tester) {
    for (int i = 0; i < tester.best().steps().size() && !tester.timedOut(); i++) {
      ScenarioSpec from = tester.best();
      long begin = i == 0 ? 0 : from.steps().get(i - 1).atNanos();
      long at = from.steps().get(i).atNanos();
      var candidates = new ArrayList<ScenarioSpec>();
      for (long gap : i == 0 ? FIRST_GAPS : GAPS) {
        if (gap < at - begin) {
          candidates.add(earlier(from, at, at - begin - gap));
        }
      }
      tester.improve(candidates);
    }
  }

  /** Moves everything at or after a time earlier. */
  private static ScenarioSpec earlier(ScenarioSpec from, long sinceNanos, long byNanos) {
    Expectations old = from.expect();
    var shift = new Shift(sinceNanos, byNanos);
    List<Step> steps =
        from.steps().stream()
            .map(step -> ScenarioEdits.at(step, shift.of(step.atNanos())))
            .toList();
    Expectations expect =
        old.withClaims(old.claims().stream().map(claim -> claim.moved(shift::of)).toList());
    return from.but()
        .steps(steps)
        .workload(from.workload().stream().map(shift::clients).toList())
        .expect(expect)
        .endsNanos(shift.of(from.endsNanos()))
        .build();
  }

  /** A shift of all times from {@code sinceNanos} on. */
  private record Shift(long sinceNanos, long byNanos) {
    long of(long nanos) {
      return nanos >= sinceNanos && nanos != Long.MAX_VALUE ? nanos - byNanos : nanos;
    }

    ClientsPlan clients(ClientsPlan plan) {
      return FewerClients.with(
          plan, of(plan.fromNanos()), of(plan.toNanos()), plan.clients(), plan.operations());
    }
  }
}
