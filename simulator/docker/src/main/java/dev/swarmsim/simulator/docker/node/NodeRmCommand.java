package dev.swarmsim.simulator.docker.node;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Removes nodes from the swarm. */
@Command(
    name = "docker node rm",
    customSynopsis = "docker node rm [OPTIONS] NODE [NODE...]",
    description = "Remove one or more nodes from the swarm")
final class NodeRmCommand extends Subcommand {
  @Option(
      names = {"-f", "--force"},
      description = "Removes nodes that are not down, too.")
  private boolean force;

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    return Futures.forEach(
        arguments(),
        reference ->
            context
                .daemon()
                .nodes()
                .remove(reference, force)
                .thenRun(() -> context.print(reference)));
  }
}
