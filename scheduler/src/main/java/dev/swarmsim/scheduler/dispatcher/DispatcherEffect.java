package dev.swarmsim.scheduler.dispatcher;

import dev.swarmsim.scheduler.model.SwarmMessage;

/** Side effect that a {@link Dispatcher} requests from its host. */
public sealed interface DispatcherEffect {
  /**
   * Sends a message to a node's agent, over the agent's connection if that is still open.
   *
   * @param nodeId the node
   * @param address the agent's last known address
   */
  record ToNode(String nodeId, String address, SwarmMessage message) implements DispatcherEffect {}
}
