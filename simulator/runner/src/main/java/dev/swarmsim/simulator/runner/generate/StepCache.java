package dev.swarmsim.simulator.runner.generate;

import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Parsed steps by their text, shared by all threads. The seeds of a campaign draw many of the same
 * texts, and steps are immutable.
 */
final class StepCache {
  private static final int MAX_STEPS = 4096;

  private record OfCluster(ClusterLayout cluster, Map<String, Step> steps) {}

  /** Holds one cluster at a time, as a campaign has. */
  private static volatile OfCluster last;

  private StepCache() {}

  /** Reads a step. Its id and time are placeholders. */
  @SuppressWarnings("ReferenceEquality") // An equal cluster only starts with an empty cache.
  static Step read(ClusterLayout cluster, String text) throws ScenarioException {
    OfCluster cache = last;
    if (cache == null || cache.cluster() != cluster || cache.steps().size() >= MAX_STEPS) {
      cache = new OfCluster(cluster, new ConcurrentHashMap<>());
      last = cache;
    }
    Step step = cache.steps().get(text);
    if (step == null) {
      step = ScenarioReader.ofSyntax(cluster.orchestrator()).step(cluster, text, "", 0);
      cache.steps().put(text, step);
    }
    return step;
  }
}
