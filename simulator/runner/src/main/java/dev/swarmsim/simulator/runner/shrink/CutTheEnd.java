package dev.swarmsim.simulator.runner.shrink;

import dev.swarmsim.simulator.scenario.ClientsPlan;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Shrink pass that removes everything after the failure. */
final class CutTheEnd implements Pass {
  @Override
  public String name() {
    return "cut the end";
  }

  @Override
  public void improve(CandidateTester tester) {
    long failure = tester.reproduction().ran().failure().orElseThrow().timeNanos();
    ScenarioSpec best = tester.best();
    var steps = new ArrayList<Step>();
    for (Step step : best.steps()) {
      if (step.atNanos() <= failure) {
        // A fault that lasts beyond the failure needs no duration.
        steps.add(step.endNanos() > failure ? ScenarioEdits.lasting(step, Optional.empty()) : step);
      }
    }
    ScenarioSpec early =
        best.but()
            .steps(steps)
            .workload(until(best.workload(), failure))
            .expect(until(best.expect(), failure))
            .build();
    tester.improve(
        List.of(
            ScenarioEdits.endingAfter(early, failure),
            ScenarioEdits.endingAfter(ScenarioEdits.withSteps(best, steps), failure),
            ScenarioEdits.endingAfter(best, failure)));
  }

  private static List<ClientsPlan> until(List<ClientsPlan> workload, long nanos) {
    return workload.stream()
        .filter(plan -> plan.fromNanos() <= nanos)
        .map(plan ->
            FewerClients.with(
                plan,
                plan.fromNanos(),
                Math.min(plan.toNanos(), nanos),
                plan.clients(),
                plan.operations()))
        .toList();
  }

  private static Expectations until(Expectations expect, long nanos) {
    return expect.withClaims(
        expect.claims().stream().filter(claim -> claim.deadlineNanos() <= nanos).toList());
  }
}
