package dev.swarmsim.simulator.machine.net;

/** Listener on a simulated port. Runs on the node's {@link NodeGate}. */
@FunctionalInterface
interface SimServer {
  /** Accepts a connection and returns its local endpoint. */
  Endpoint accept(SimConnection connection);
}
