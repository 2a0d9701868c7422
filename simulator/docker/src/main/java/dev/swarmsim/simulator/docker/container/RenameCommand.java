package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Subcommand;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;

/** Renames a standalone container. */
@Command(
    name = "docker rename",
    customSynopsis = "docker rename CONTAINER NEW_NAME",
    description = "Rename a container")
final class RenameCommand extends Subcommand {

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    return context.daemon().containers().rename(arguments().get(0), arguments().get(1));
  }
}
