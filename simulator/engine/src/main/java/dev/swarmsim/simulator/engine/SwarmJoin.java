package dev.swarmsim.simulator.engine;

import dev.swarmsim.scheduler.model.NodeSpec;

/**
 * Parameters of {@code docker swarm join}.
 *
 * @param remote the address of a manager, {@code host:2377} or {@code host}
 * @param token the join token, which determines the role
 * @param listenPort the node's port as a manager; 0 for the default
 */
public record SwarmJoin(
    String remote, String token, NodeSpec.Availability availability, int listenPort) {
  /** Creates a request with Docker's defaults. */
  public static SwarmJoin at(String remote, String token) {
    return new SwarmJoin(remote, token, NodeSpec.Availability.ACTIVE, 0);
  }
}
