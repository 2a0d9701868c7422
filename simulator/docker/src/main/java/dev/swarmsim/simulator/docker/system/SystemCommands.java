package dev.swarmsim.simulator.docker.system;

import dev.swarmsim.simulator.docker.command.CommandRegistry;

/** Names and aliases of the system commands. */
public final class SystemCommands {
  private SystemCommands() {}

  public static void addTo(CommandRegistry registry) {
    registry.add(EventsCommand::new, "events", "system events");
    registry.add(InfoCommand::new, "info", "system info");
    registry.add(SystemInspectCommand::new, "inspect");
    registry.add(PluginInspectCommand::new, "plugin inspect");
    registry.add(PluginLsCommand::new, "plugin ls", "plugin list");
    registry.add(SystemDfCommand::new, "system df");
    registry.add(SystemPruneCommand::new, "system prune");
    registry.add(SystemVersionCommand::new, "version");
  }
}
