package dev.swarmsim.simulator.docker.node;

import dev.swarmsim.simulator.docker.command.CommandRegistry;

/** Names and aliases of the node commands. */
public final class NodeCommands {
  private NodeCommands() {}

  public static void addTo(CommandRegistry registry) {
    registry.add(NodeDemoteCommand::new, "node demote");
    registry.add(NodeInspectCommand::new, "node inspect");
    registry.add(NodeLsCommand::new, "node ls", "node list");
    registry.add(NodePromoteCommand::new, "node promote");
    registry.add(NodePsCommand::new, "node ps");
    registry.add(NodeRmCommand::new, "node rm", "node remove");
    registry.add(NodeUpdateCommand::new, "node update");
  }
}
