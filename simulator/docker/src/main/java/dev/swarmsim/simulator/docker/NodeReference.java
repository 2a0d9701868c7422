package dev.swarmsim.simulator.docker;


/** Names of nodes, with docker's {@code self} for the node that is asked. */
final class NodeReference {
  private NodeReference() {}

  /** Replaces {@code self} by the id of this node. */
  static String resolve(Session session, String reference) {
    return reference.equals("self") ? session.engine().info().nodeId() : reference;
  }
}
