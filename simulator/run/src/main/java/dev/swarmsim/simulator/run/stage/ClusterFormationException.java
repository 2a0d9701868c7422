package dev.swarmsim.simulator.run.stage;

import dev.swarmsim.simulator.scenario.OrchestratorProfile;

/** Thrown if the machines of a scenario do not form their initial cluster. */
public final class ClusterFormationException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  public ClusterFormationException(OrchestratorProfile orchestrator, String reason) {
    super(message(orchestrator, reason));
  }

  /**
   * Returns the message of this exception.
   *
   * @param reason what happened, and what to change
   */
  public static String message(OrchestratorProfile orchestrator, String reason) {
    return "the %s did not form: %s".formatted(orchestrator.words().cluster(), reason);
  }
}
