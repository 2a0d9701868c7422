package dev.swarmsim.simulator.runner.shrink;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.runner.cause.FailureExplainer;
import dev.swarmsim.simulator.scenario.ExpectedVerdict;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SameReasonTest {
  private static final KeptSteps.Search SEARCH =
      (from, workers) -> FailureExplainer.keptSteps(from, RunOptions.DEFAULT, workers);

  @Test
  void lostQuorumDoesNotStandInForAnElection() {
    String expect = "always: [{that: writable, from: 10s, to: 30s}]";
    CandidateTester tester = tester(scenario(5, expect, "{at: 20s, crash: m1}"));

    assertEquals(
        OptionalInt.of(1),
        tester.improve(
            List.of(
                scenario(2, expect, "{at: 20s, crash: m1}"),
                scenario(3, expect, "{at: 20s, crash: m1}"))));
  }

  @Test
  void clusterThatIsTooSmallWithoutTheFaultDoesNotCount() {
    String expect = "at: [{time: 30s, that: up(managers) >= 3}]";
    CandidateTester tester = tester(scenario(3, expect, "{at: 20s, crash: m2}"));
    tester.keepCause(SEARCH);

    assertEquals(
        OptionalInt.empty(), tester.improve(List.of(scenario(2, expect, "{at: 20s, crash: m2}"))));
  }

  @Test
  void harmlessFaultDoesNotTakeThePlaceOfTheCause() {
    String expect = "always: [{that: writable, from: 10s, to: 30s}]";
    CandidateTester tester =
        tester(scenario(5, expect, "{at: 15s, kill: m5}, {at: 20s, crash: m1}"));
    tester.keepCause(SEARCH);

    assertEquals(
        OptionalInt.empty(), tester.improve(List.of(scenario(3, expect, "{at: 15s, kill: m1}"))));
  }

  @ParameterizedTest
  @CsvSource({
    "always: writable: writable: writable is false, true",
    "always: writable is false, true",
    "never: writable is true, false"
  })
  void verdictMatchesWithItsConditionSaidOnceOrRepeated(String signature, boolean matches) {
    ScenarioSpec failing =
        scenario(1, "always: [{that: writable, from: 10s}]", "{at: 20s, crash: m1}");
    ScenarioSpec stored = failing.but().verdict(new ExpectedVerdict.Fails(signature)).build();

    assertEquals(matches, ScenarioRunner.run(stored, RunOptions.DEFAULT).held());
  }

  private static CandidateTester tester(ScenarioSpec scenario) {
    var trial = new WorldTrial(ScenarioRunner::run, RunOptions.DEFAULT);
    Trial.Result ran = trial.run(scenario);
    var workers =
        new OrderedExecutor(
            ForkJoinPool.commonPool(), 1, ShrinkDeadline.after(() -> 0, 1, () -> false));
    return new CandidateTester(
        trial,
        ScenarioRunner.reader(),
        workers,
        new CandidateTester.Reproduction(scenario, ran),
        Symptom.of(ran),
        (_, _) -> {});
  }

  private static ScenarioSpec scenario(int managers, String expect, String step) {
    String text =
        "{scenario: 1, name: test, cluster: {managers: %d}, steps: [%s], expect: {%s}}"
            .formatted(managers, step.replace("}, {", "},\n{"), expect);
    return assertDoesNotThrow(() -> ScenarioRunner.reader().read("test", text));
  }
}
