package dev.swarmsim.simulator.run;

/** Thrown if the machines of a scenario do not form their initial swarm. */
public final class SwarmFormationException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  /**
   * @param reason what happened, and what to change
   */
  SwarmFormationException(String reason) {
    super(message(reason));
  }

  static String message(String reason) {
    return "the swarm did not form: " + reason;
  }
}
