package dev.swarmsim.simulator.runner.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.Failure;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ExpectedVerdict;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ShrinkerTest {
  private static final ScenarioSpec SCENARIO =
      SmallScenarios.of(
          "cluster: {managers: 5, workers: 2}",
          "steps:",
          "  - {at: 20s, on: m1, docker: service create --name web nginx}",
          "  - {at: 31s, crash: m1, for: 5s}",
          "  - {at: 47123ms, isolate: [m2, m5], for: 33.7s}",
          "  - {at: 61s, on: m1, docker: service ls}",
          "  - {at: 80s, crash: m3, for: 10s}",
          "  - {at: 90s, reset: m4}");

  private final List<Shrinker.Progress> reports = new ArrayList<>();

  private Optional<ShrinkResult> shrink(Trial trial, OrderedExecutor workers) {
    return new Shrinker(
            trial,
            List::of,
            (from, _) -> KeptSteps.anyFault(from),
            ScenarioRunner.reader(),
            workers,
            reports::add)
        .shrink(SCENARIO);
  }

  private static boolean fails(ScenarioSpec scenario) {
    return SmallScenarios.has(scenario, "isolate") && SmallScenarios.has(scenario, "crash: m");
  }

  @Test
  void resultDescribesAndExpectsTheFailure() {
    ShrinkResult shrunk =
        shrink(new FakeTrial(ShrinkerTest::fails), DirectExecutor.workers()).orElseThrow();

    assertEquals(
        """
        scenario: 1
        name: story-shrunk
        about: >-
          Fails at 6s: always log-matching: m1 and m2 differ at 3.
        cluster: {managers: 2}
        steps:
          - {at: 5s, crash: m1}
          - {at: 5s, isolate: m2}
        expect:
          always: [log-matching]
        verdict: {breaks: log-matching}
        """,
        ScenarioWriter.write(shrunk.scenario()));
    assertTrue(shrunk.finished());
    assertTrue(shrunk.steady());
    assertEquals("4 faults, 2 commands, 7 nodes, 1m31s", shrunk.before().toString());
    assertEquals("2 faults, 0 commands, 2 nodes, 6s", shrunk.after().toString());
  }

  @Test
  void everyIntermediateResultIsReportedAndFails() {
    var _ = shrink(new FakeTrial(ShrinkerTest::fails), DirectExecutor.workers());

    assertTrue(reports.size() > 5);
    for (Shrinker.Progress progress : reports) {
      assertTrue(fails(progress.best()), progress::what);
    }
  }

  @Test
  void equalScenariosShrinkToEqualResults() {
    ShrinkResult one =
        shrink(new FakeTrial(ShrinkerTest::fails), DirectExecutor.workers()).orElseThrow();
    ShrinkResult two =
        shrink(new FakeTrial(ShrinkerTest::fails), DirectExecutor.workers()).orElseThrow();

    assertEquals(one, two);
  }

  @Test
  void passingScenarioIsNotShrunk() {
    assertTrue(shrink(new FakeTrial(_ -> false), DirectExecutor.workers()).isEmpty());
  }

  @Test
  void timeoutReturnsTheBestResultSoFar() {
    var now = new AtomicLong();
    var workers =
        new OrderedExecutor(
            new DirectExecutor(), 1, ShrinkDeadline.after(now::get, 12, () -> false));
    var trial =
        new FakeTrial(scenario -> {
          now.incrementAndGet();
          return fails(scenario);
        });

    ShrinkResult shrunk = shrink(trial, workers).orElseThrow();

    assertFalse(shrunk.finished());
    assertTrue(fails(shrunk.scenario()));
    assertTrue(shrunk.after().faults() < shrunk.before().faults(), shrunk.after()::toString);
    assertTrue(trial.runs() <= 16, () -> trial.runs() + " runs");
  }

  @Test
  void interruptReturnsTheBestResultSoFar() {
    var trial = new FakeTrial(ShrinkerTest::fails);
    var limit = new ShrinkDeadline(() -> 0, Long.MAX_VALUE, () -> trial.runs() > 20);

    ShrinkResult shrunk =
        shrink(trial, new OrderedExecutor(new DirectExecutor(), 1, limit)).orElseThrow();

    assertFalse(shrunk.finished());
    assertTrue(fails(shrunk.scenario()));
  }

  @Test
  void flakyFailureIsReportedAsUnsteady() {
    var runs = new AtomicLong();
    Trial moody =
        _ ->
            new Trial.Result(
                Optional.of(Failure.of("always log-matching", 1, "")),
                true,
                "trace " + runs.incrementAndGet(),
                1);

    assertFalse(shrink(moody, DirectExecutor.workers()).orElseThrow().steady());
  }

  @Test
  void failureThatIsNoNamedCheckIsExpectedByItsSignature() {
    Trial trial =
        _ ->
            new Trial.Result(
                Optional.of(Failure.of("at 1m30s: leader exists", 90, "leader is m3")),
                true,
                "x",
                90);

    assertEquals(
        new ExpectedVerdict.Fails("at TIME: leader exists: leader is NODE"),
        shrink(trial, DirectExecutor.workers()).orElseThrow().scenario().verdict());
  }
}
