package dev.swarmsim.simulator.container;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.HealthCheck;
import dev.swarmsim.simulator.scenario.Behaviour;
import java.util.Optional;

/** Resolves a container's health check. */
final class HealthChecks {
  private HealthChecks() {}

  /**
   * Returns the effective health check; empty if there is none or it is disabled. It is the
   * service's check, with the image's command if the service sets none. An image has a check if the
   * scenario describes its health.
   */
  static Optional<HealthCheck> checkOf(ContainerSpec spec, Behaviour behaviour) {
    HealthCheck check = spec.getHealthCheck();
    boolean off = check.getTestCount() > 0 && check.getTest(0).equals("NONE");
    boolean defined = check.getTestCount() > 0 || behaviour.health().isPresent();
    return defined && !off ? Optional.of(check) : Optional.empty();
  }

  /** Returns the scenario's health model, or a default in which only the command decides. */
  static Behaviour.Health modelOf(Behaviour behaviour) {
    return behaviour.health().orElseGet(Behaviour.Health::good);
  }

  /**
   * Returns whether the daemon runs a check. It ignores one of an unknown type, but the agent still
   * waits for the container to become healthy.
   */
  static boolean isRunnable(HealthCheck check) {
    return check.getTestCount() == 0 || check.getTest(0).matches("CMD(-SHELL)?");
  }
}
