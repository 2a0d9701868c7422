package dev.swarmsim.simulator.docker.task;

import dev.swarmsim.simulator.docker.command.CommandContext;

/** Names of nodes, with docker's {@code self} for the node that is asked. */
public final class NodeReference {
  private NodeReference() {}

  /** Replaces {@code self} by the id of this node. */
  public static String resolve(CommandContext context, String reference) {
    return reference.equals("self") ? context.engine().info().nodeId() : reference;
  }
}
