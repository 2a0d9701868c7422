package dev.swarmsim.simulator.runner.verdict;

import dev.swarmsim.simulator.run.FaultBegan;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.scenario.ActionTargets;

/** Warns if a step drains a node that has nothing to evict, like a fault without an effect. */
record EmptyDrains(SimCluster cluster) implements Observer {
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
