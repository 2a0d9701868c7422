package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Subcommand;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Creates a standalone container without starting it. */
@Command(
    name = "docker create",
    customSynopsis = "docker create [OPTIONS] IMAGE [COMMAND] [ARG...]",
    description = "Create a new container")
final class CreateCommand extends Subcommand {
  @Mixin private StandaloneOptions container;

  @Override
  public boolean flagsEndAtFirstArgument() {
    return true;
  }

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    return ContainerCreation.create(context, container, arguments(), false)
        .thenAccept(context::print);
  }
}
