package dev.swarmsim.simulator.machine.net;

/** Callbacks for one end of a simulated connection. They run on the node's {@link NodeGate}. */
interface Endpoint {
  /** Called when an outgoing connection is established. */
  void connected();

  /** Receives the payload of one flush by the peer. */
  void arrived(Object payload);

  /** Called with the reason when the connection closes or cannot be established. */
  void ended(String why);
}
