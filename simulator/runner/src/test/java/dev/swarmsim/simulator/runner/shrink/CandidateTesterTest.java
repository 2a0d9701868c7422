package dev.swarmsim.simulator.runner.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.Failure;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class CandidateTesterTest {
  private final ScenarioSpec original =
      SmallScenarios.of(
          "cluster: {managers: 3}",
          "steps:",
          "  - {at: 10s, id: cut, isolate: m1}",
          "  - {at: 20s, crash: m2}",
          "  - {at: 30s, heal: cut}");

  @Test
  void firstFailingCandidateBecomesTheBest() {
    var trial = new FakeTrial(scenario -> SmallScenarios.has(scenario, "crash: m2"));
    CandidateTester bench = SmallScenarios.bench(original, trial);
    ScenarioSpec second = ScenarioEdits.without(original, original.steps().get(0));
    ScenarioSpec third = ScenarioEdits.without(original, original.steps().get(2));

    OptionalInt found =
        bench.improve(List.of(original.but().steps(List.of()).build(), second, third));

    assertEquals(OptionalInt.of(1), found);
    assertEquals(1, bench.best().steps().size());
  }

  @Test
  void candidateIsNotTriedTwice() {
    var trial = new FakeTrial(scenario -> SmallScenarios.has(scenario, "crash: m2"));
    CandidateTester bench = SmallScenarios.bench(original, trial);
    ScenarioSpec less = original.but().steps(List.of()).build();

    bench.improve(List.of(less));
    bench.improve(List.of(less, less));

    assertEquals(2, trial.runs());
    assertEquals(1, bench.runs());
    assertEquals(2, bench.repeats());
  }

  @Test
  void unwritableCandidateIsNeverTried() {
    var trial = new FakeTrial(_ -> true);
    CandidateTester bench = SmallScenarios.bench(original, trial);
    ScenarioSpec healsNothing = original.but().steps(List.of(original.steps().get(2))).build();

    assertTrue(bench.improve(List.of(healsNothing)).isEmpty());
    assertEquals(1, trial.runs());
  }

  @Test
  void differentFailureDoesNotCount() {
    var other =
        new Trial.Result(
            Optional.of(Failure.of("always log-matching", 5, "m1 and m2 agree at 3")),
            true,
            "x",
            5);
    var same =
        new Trial.Result(
            Optional.of(Failure.of("always log-matching", 99, "m7 and m5 differ at 11")),
            true,
            "x",
            99);
    CandidateTester bench = SmallScenarios.bench(original, new FakeTrial(_ -> true));

    Symptom symptom = Symptom.of(bench.reproduction().ran());

    assertFalse(symptom.shownBy(other));
    assertTrue(symptom.shownBy(same));
  }

  @Test
  void noCandidateStartsAfterTheTimeout() {
    var now = new AtomicInteger();
    var limit = ShrinkDeadline.after(now::get, 10, () -> false);
    Trial.Result ran = new FakeTrial(_ -> true).run(original);
    var trial = new FakeTrial(_ -> now.addAndGet(6) < 0);
    var bench =
        new CandidateTester(
            trial,
            ScenarioRunner.reader(),
            new OrderedExecutor(new DirectExecutor(), 1, limit),
            new CandidateTester.Reproduction(original, ran),
            Symptom.of(ran),
            (_, _) -> {});
    List<ScenarioSpec> candidates =
        List.of(
            ScenarioEdits.without(original, original.steps().get(0)),
            ScenarioEdits.without(original, original.steps().get(1)),
            ScenarioEdits.without(original, original.steps().get(2)));

    assertTrue(bench.improve(candidates).isEmpty());
    assertTrue(bench.timedOut());
    assertEquals(2, trial.runs());
  }
}
