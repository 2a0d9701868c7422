package dev.swarmsim.simulator.lessons.experiment;

import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.util.LinkedHashMap;

/**
 * Keeps the latest results, so that many plays of a lesson run each experiment once. Thread-safe.
 */
public final class ExperimentCache {
  private static final int MAX_RESULTS = 16;

  private record Key(Experiment experiment, String scenario, long seed) {}

  private final LinkedHashMap<Key, ExperimentResult> results = new LinkedHashMap<>();

  /** Returns the result, and runs the experiment if necessary. */
  public synchronized ExperimentResult result(
      Experiment experiment, ScenarioSpec scenario, long seed) {
    ExperimentResult result =
        results.computeIfAbsent(
            new Key(experiment, ScenarioWriter.write(scenario), seed),
            _ -> experiment.run(scenario, seed));
    if (results.size() > MAX_RESULTS) {
      results.pollFirstEntry();
    }
    return result;
  }
}
