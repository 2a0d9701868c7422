package dev.swarmsim.simulator.run.cluster;

import java.util.List;
import java.util.Optional;

/** What the liveness check demands of one orchestrator. */
public interface LivenessGoal {

  /** Returns whether healing is enough for these managers to talk to each other. */
  default boolean canConnect(List<String> managers) {
    return true;
  }

  /**
   * Returns the first unmet requirement; empty if the cluster has converged. It may send a request.
   *
   * @param managers those that were healed, together with all workers
   */
  Optional<String> missing(List<String> managers);
}
