package dev.swarmsim.simulator.docker.swarm;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Subcommand;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Leaves the swarm. */
@Command(
    name = "docker swarm leave",
    customSynopsis = "docker swarm leave [OPTIONS]",
    description = "Leave the swarm")
final class SwarmLeaveCommand extends Subcommand {
  @Option(
      names = {"-f", "--force"},
      description = "Forces a manager to leave, at the risk of losing the quorum.")
  private boolean force;

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    return context
        .engine()
        .swarmLeave(force)
        .thenAccept(_ -> context.print("Node left the swarm."));
  }
}
