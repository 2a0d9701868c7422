package dev.swarmsim.simulator.docker.service;

import dev.swarmsim.simulator.docker.command.CommandRegistry;

/** Names and aliases of the service commands. */
public final class ServiceCommands {
  private ServiceCommands() {}

  public static void addTo(CommandRegistry registry) {
    registry.add(ServiceCreateCommand::new, "service create");
    registry.add(ServiceInspectCommand::new, "service inspect");
    registry.add(ServiceLogsCommand::new, "service logs");
    registry.add(ServiceLsCommand::new, "service ls", "service list");
    registry.add(ServicePsCommand::new, "service ps");
    registry.add(ServiceRmCommand::new, "service rm", "service remove");
    registry.add(ServiceRollbackCommand::new, "service rollback");
    registry.add(ServiceScaleCommand::new, "service scale");
    registry.add(ServiceUpdateCommand::new, "service update");
  }
}
