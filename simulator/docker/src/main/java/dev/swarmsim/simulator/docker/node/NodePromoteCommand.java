package dev.swarmsim.simulator.docker.node;

import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Subcommand;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;

/** Promotes workers to managers. Like docker, does not wait for the change. */
@Command(
    name = "docker node promote",
    customSynopsis = "docker node promote NODE [NODE...]",
    description = "Promote one or more nodes to manager in the swarm")
final class NodePromoteCommand extends Subcommand {

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    return new RoleChange(NodeSpec.Role.MANAGER, "Node %s promoted to a manager in the swarm.")
        .run(context, arguments());
  }
}
