package dev.swarmsim.simulator.cluster;

import dev.swarmsim.simulator.scenario.expression.Condition;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Knows the workloads that have existed in some clusters. A condition counts 0 units for any other
 * name, so with a misspelt one it holds without examining anything.
 */
public final class WorkloadNames implements ClusterObserver {
  private Predicate<String> existed = name -> false;
  private String noun = "";

  @Override
  public void attached(SimCluster cluster) {
    existed = existed.or(cluster.trackWorkloads());
    noun = cluster.orchestrator().words().workload();
  }

  /** Describes the first workload of a condition that never existed, if any. */
  public Optional<String> missingIn(Condition condition) {
    return condition.services().stream()
        .filter(existed.negate())
        .findFirst()
        .map(name -> "%s: there never was a %s \"%s\"".formatted(condition.text(), noun, name));
  }
}
