package dev.swarmsim.simulator.docker.swarm;

import dev.swarmsim.simulator.docker.command.CommandRegistry;

/** Names and aliases of the swarm commands. */
public final class SwarmCommands {
  private SwarmCommands() {}

  public static void addTo(CommandRegistry registry) {
    registry.add(SwarmCaCommand::new, "swarm ca");
    registry.add(SwarmInitCommand::new, "swarm init");
    registry.add(SwarmJoinCommand::new, "swarm join");
    registry.add(SwarmJoinTokenCommand::new, "swarm join-token");
    registry.add(SwarmLeaveCommand::new, "swarm leave");
    registry.add(SwarmUnlockCommand::new, "swarm unlock");
    registry.add(SwarmUnlockKeyCommand::new, "swarm unlock-key");
    registry.add(SwarmUpdateCommand::new, "swarm update");
  }
}
