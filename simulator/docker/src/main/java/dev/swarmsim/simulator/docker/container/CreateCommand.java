package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Subcommand;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Creates a standalone container without starting it. */
@Command(
    name = "docker create",
    customSynopsis = "docker create [OPTIONS] IMAGE [COMMAND] [ARG...]",
    description = "Create a new container")
public final class CreateCommand extends Subcommand {
  @Mixin private StandaloneOptions container;

  @Override
  public boolean flagsEndAtFirstArgument() {
    return true;
  }

  /** Returns the request that it would send. */
  public Map<String, Object> body(CommandContext context) {
    return container.body(arguments(), context, false);
  }

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    return ContainerCreation.create(context, container, arguments(), false)
        .thenAccept(context::print);
  }
}
