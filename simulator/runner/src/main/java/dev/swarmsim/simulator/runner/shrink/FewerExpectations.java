package dev.swarmsim.simulator.runner.shrink;

import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.ExpectedVerdict;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Shrink pass that removes all expectations except the failing one. */
final class FewerExpectations implements Pass {
  @Override
  public String name() {
    return "fewer expectations";
  }

  @Override
  public void improve(CandidateTester tester) {
    onlyTheBrokenCheck(tester);
    ScenarioSpec from = tester.best();
    tester.minimize(
        from.expect().claims(), kept -> expecting(from, from.expect().withClaims(kept)));
    Expectations expect = tester.best().expect();
    if (!expect.sometimes().isEmpty() || expect.history().isPresent()) {
      tester.improve(
          List.of(
              expecting(tester.best(), without(expect, true)),
              expecting(tester.best(), without(expect, false))));
    }
  }

  /** Names only the failing check, because all checks run if none is named. */
  private static void onlyTheBrokenCheck(CandidateTester tester) {
    ScenarioSpec best = tester.best();
    String line = tester.reproduction().ran().failure().orElseThrow().check();
    Optional<String> broken = RunResult.invariant(line);
    var candidates = new ArrayList<ScenarioSpec>();
    if (broken.isPresent()) {
      var only = List.of(new Expectations.NamedCheck(broken.get(), 0));
      candidates.add(expecting(best, ScenarioEdits.checking(Expectations.none(), only)));
      candidates.add(expecting(best, ScenarioEdits.checking(best.expect(), only)));
    }
    candidates.add(expecting(best, ScenarioEdits.checking(best.expect(), List.of())));
    tester.improve(candidates);
  }

  private static ScenarioSpec expecting(ScenarioSpec scenario, Expectations expect) {
    return scenario.but().expect(expect).verdict(new ExpectedVerdict.Holds()).build();
  }

  private static Expectations without(Expectations from, boolean history) {
    return new Expectations(
        from.checks(), from.claims(), List.of(), history ? Optional.empty() : from.history());
  }
}
