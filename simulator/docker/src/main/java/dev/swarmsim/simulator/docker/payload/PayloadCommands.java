package dev.swarmsim.simulator.docker.payload;

import dev.swarmsim.simulator.docker.command.CommandRegistry;

/** Names and aliases of the secret and config commands. */
public final class PayloadCommands {
  private PayloadCommands() {}

  public static void addTo(CommandRegistry registry) {
    registry.add(ConfigCreateCommand::new, "config create");
    registry.add(ConfigInspectCommand::new, "config inspect");
    registry.add(ConfigLsCommand::new, "config ls", "config list");
    registry.add(ConfigRmCommand::new, "config rm", "config remove");
    registry.add(SecretCreateCommand::new, "secret create");
    registry.add(SecretInspectCommand::new, "secret inspect");
    registry.add(SecretLsCommand::new, "secret ls", "secret list");
    registry.add(SecretRmCommand::new, "secret rm", "secret remove");
  }
}
