package dev.swarmsim.simulator.verdict;

import dev.swarmsim.simulator.cluster.ClusterObserver;
import dev.swarmsim.simulator.cluster.SimCluster;
import dev.swarmsim.simulator.run.FaultBegan;
import dev.swarmsim.simulator.scenario.ActionTargets;

/** Warns of a step that drains a node which has nothing to evict, as of a fault without effect. */
record EmptyDrains(SimCluster cluster) implements ClusterObserver {
  @Override
  public void faultBegan(FaultBegan step) {
    for (String node : ActionTargets.drained(step.action(), cluster.view().names())) {
      if (cluster.diagnosis().hasNothingToDrain(node)) {
        cluster
            .infrastructure()
            .addFinding(
                "the drain of %s evicts nothing, because no workload that it would move is there"
                    .formatted(node));
      }
    }
  }
}
