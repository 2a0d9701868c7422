package dev.swarmsim.simulator.scenario;

/** Thrown if something needs a {@link Capability} that the orchestrator does not have. */
public final class MissingCapabilityException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  MissingCapabilityException(String refusal) {
    super(refusal);
  }
}
