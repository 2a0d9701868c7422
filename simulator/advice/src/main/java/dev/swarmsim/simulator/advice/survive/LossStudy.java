package dev.swarmsim.simulator.advice.survive;

import dev.swarmsim.simulator.advice.rehearsal.NodeInventory;
import dev.swarmsim.simulator.advice.rehearsal.SteppedRun;
import java.util.List;
import java.util.Optional;

/**
 * The failures of one cluster, as its orchestrator reacts to them.
 *
 * @param <N> the orchestrator's object for a node
 */
public interface LossStudy<N> {
  /** Returns the cluster as it was opened. */
  SteppedRun<?> opened();

  /** Returns the nodes before any failure. */
  NodeInventory<N> state();

  /** Computes the outcomes of a failure without a run: the worst, and last the best. */
  List<LossOutcome> outcomes(Loss<N> loss);

  /** Plays a failure on a fresh copy. Several threads may call it concurrently. */
  LossRun run(Loss<N> loss);

  /** Names the settings that confine a service to the lost nodes, if its shortage does not. */
  default Optional<String> confinement(String service, Loss<N> loss) {
    return Optional.empty();
  }

  /** Returns sentences on what the computed outcomes assume. */
  default List<String> assumptions() {
    return List.of();
  }

  /** Returns the services that are short before any failure. */
  List<String> alreadyShort();
}
