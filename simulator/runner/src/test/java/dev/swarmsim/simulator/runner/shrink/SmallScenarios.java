package dev.swarmsim.simulator.runner.shrink;

import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;

/** Builds scenarios from a few lines. */
final class SmallScenarios {
  private SmallScenarios() {}

  static ScenarioSpec of(String... lines) {
    return read("scenario: 1\nname: story\n" + String.join("\n", lines) + "\n");
  }

  static ScenarioSpec read(String text) {
    try {
      return ScenarioRunner.reader().read("story.yaml", text);
    } catch (ScenarioException e) {
      throw new IllegalArgumentException(e);
    }
  }

  /** Returns whether a scenario has a step with that text, at any time. */
  static boolean has(ScenarioSpec scenario, String step) {
    return scenario.steps().stream().anyMatch(s -> doing(s).contains(step));
  }

  private static String doing(Step step) {
    return ScenarioWriter.step(step);
  }

  /** Returns a tester with a failing scenario. */
  static CandidateTester bench(ScenarioSpec scenario, FakeTrial trial) {
    Trial.Result ran = trial.run(scenario);
    return new CandidateTester(
        trial,
        ScenarioRunner.reader(),
        DirectExecutor.workers(),
        new CandidateTester.Reproduction(scenario, ran),
        Symptom.of(ran),
        (_, _) -> {});
  }
}
