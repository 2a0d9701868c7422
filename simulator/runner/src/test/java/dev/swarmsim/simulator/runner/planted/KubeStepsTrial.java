package dev.swarmsim.simulator.runner.planted;

import dev.swarmsim.simulator.run.Failure;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.util.function.Function;

/** Runs some steps on three control planes, and returns the check that fails, if any. */
public final class KubeStepsTrial implements Function<String, String> {

  @Override
  public String apply(String steps) {
    String text =
        "{scenario: 1, name: trial, ends: 100s, cluster: {orchestrator: kubernetes, managers: 3}, steps: [%s]}"
            .formatted(steps);
    try {
      return ScenarioRunner.run(ScenarioRunner.reader().read("trial", text), RunOptions.DEFAULT)
          .failure()
          .map(Failure::check)
          .orElse("");
    } catch (ScenarioException invalid) {
      throw new IllegalArgumentException(invalid);
    }
  }
}
