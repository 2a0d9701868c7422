package dev.swarmsim.simulator.scenario;

/**
 * A built-in orchestrator as the value of an annotation, which cannot be an {@link
 * OrchestratorProfile}.
 *
 * <p>Later releases add cases, so a switch needs a default.
 */
public enum Orchestrator {
  SWARM,
  KUBERNETES;

  /** Returns its profile. */
  public OrchestratorProfile toProfile() {
    return switch (this) {
      case SWARM -> OrchestratorProfile.SWARM;
      case KUBERNETES -> OrchestratorProfile.KUBERNETES;
    };
  }

  /** Returns its name in scenario syntax. */
  @Override
  public String toString() {
    return toProfile().name();
  }
}
