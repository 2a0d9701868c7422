package dev.swarmsim.simulator.docker.volume;

import dev.swarmsim.simulator.docker.command.CommandRegistry;

/** Names and aliases of the volume commands. */
public final class VolumeCommands {
  private VolumeCommands() {}

  public static void addTo(CommandRegistry registry) {
    registry.add(VolumeCreateCommand::new, "volume create");
    registry.add(VolumeInspectCommand::new, "volume inspect");
    registry.add(VolumeLsCommand::new, "volume ls", "volume list");
    registry.add(VolumePruneCommand::new, "volume prune");
    registry.add(VolumeRmCommand::new, "volume rm", "volume remove");
  }
}
