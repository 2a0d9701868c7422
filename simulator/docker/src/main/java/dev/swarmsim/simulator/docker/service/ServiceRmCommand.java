package dev.swarmsim.simulator.docker.service;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;

/** Removes services. */
@Command(
    name = "docker service rm",
    customSynopsis = "docker service rm SERVICE [SERVICE...]",
    description = "Remove one or more services")
final class ServiceRmCommand extends Subcommand {

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    return Futures.forEach(
        arguments(),
        reference ->
            context.daemon().services().remove(reference).thenRun(() -> context.print(reference)));
  }
}
