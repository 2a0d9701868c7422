package dev.swarmsim.simulator.docker.network;

import dev.swarmsim.simulator.docker.command.CommandRegistry;

/** Names and aliases of the network commands. */
public final class NetworkCommands {
  private NetworkCommands() {}

  public static void addTo(CommandRegistry registry) {
    registry.add(NetworkConnectCommand::new, "network connect");
    registry.add(NetworkCreateCommand::new, "network create");
    registry.add(NetworkDisconnectCommand::new, "network disconnect");
    registry.add(NetworkInspectCommand::new, "network inspect");
    registry.add(NetworkLsCommand::new, "network ls", "network list");
    registry.add(NetworkPruneCommand::new, "network prune");
    registry.add(NetworkRmCommand::new, "network rm", "network remove");
  }
}
