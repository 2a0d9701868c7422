package dev.swarmsim.simulator.run.cluster;

/**
 * A user's invariant. Implement the subtype of the orchestrator whose events it needs, which is
 * {@code CustomCheck} for Swarm.
 */
public interface ClusterCheck {
  /** Returns its name in results: lower-case letters, digits and hyphens. */
  String name();
}
