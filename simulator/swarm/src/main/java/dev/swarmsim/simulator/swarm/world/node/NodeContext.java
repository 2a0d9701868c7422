package dev.swarmsim.simulator.swarm.world.node;

import dev.swarmsim.simulator.machine.SimProcess;

/** The daemon process as its parts see it: machine, clock and connections to other nodes. */
public interface NodeContext {
  /** Returns the simulation around the machine. */
  Environment world();

  Machine machine();

  SimProcess process();

  /** Sends a message to a {@code host:port}, which may be this node's own. */
  void send(String to, NodeMessage message);

  /** Stops the manager and the agent after the current event because of a fatal error. */
  void fail(String reason);

  default String hostname() {
    return machine().hostname();
  }

  /** Returns the time on the machine's clock. */
  default long nowNanos() {
    return process().nowNanos();
  }

  /** Returns this node's id; empty outside a swarm. */
  default String nodeId() {
    return machine().saved().map(SavedNode::nodeId).orElse("");
  }

  /** Returns whether the node has a manager's certificate. */
  default boolean isManager() {
    return machine().isManager();
  }
}
