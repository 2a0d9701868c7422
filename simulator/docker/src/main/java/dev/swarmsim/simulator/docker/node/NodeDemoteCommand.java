package dev.swarmsim.simulator.docker.node;

import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Subcommand;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;

/** Demotes managers to workers. Like docker, does not wait for the change. */
@Command(
    name = "docker node demote",
    customSynopsis = "docker node demote NODE [NODE...]",
    description = "Demote one or more nodes from manager in the swarm")
final class NodeDemoteCommand extends Subcommand {

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    return new RoleChange(NodeSpec.Role.WORKER, "Manager %s demoted in the swarm.")
        .run(context, arguments());
  }
}
