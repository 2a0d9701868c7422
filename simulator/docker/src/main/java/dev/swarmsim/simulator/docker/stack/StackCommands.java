package dev.swarmsim.simulator.docker.stack;

import dev.swarmsim.simulator.docker.command.CommandRegistry;

/** Names and aliases of the stack commands. */
public final class StackCommands {
  private StackCommands() {}

  public static void addTo(CommandRegistry registry) {
    registry.add(StackConfigCommand::new, "stack config");
    registry.add(StackDeployCommand::new, "stack deploy", "stack up");
    registry.add(StackLsCommand::new, "stack ls", "stack list");
    registry.add(StackPsCommand::new, "stack ps");
    registry.add(StackRmCommand::new, "stack rm", "stack remove", "stack down");
    registry.add(StackServicesCommand::new, "stack services");
  }
}
