package dev.swarmsim.simulator.check;

import java.util.Optional;

/**
 * Tracks clock steps, which suspend the deadlines of checks. Drift does not: the deadlines allow
 * for the ±10% that a scenario may set.
 */
final class ClockSteps {
  private Optional<Connectivity> world = Optional.empty();

  /** Updates the view of the world. Every clock step causes a call. */
  void update(Connectivity now) {
    world = Optional.of(now);
  }

  /**
   * Returns whether a node's clock has been neither stepped nor frozen by a step since the given
   * time.
   */
  boolean steadySince(long timeNanos, String node) {
    return world.isEmpty() || world.get().clockSteadySinceNanos(node) < timeNanos;
  }
}
