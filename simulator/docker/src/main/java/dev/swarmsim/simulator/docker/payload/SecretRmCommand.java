package dev.swarmsim.simulator.docker.payload;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;

/** Removes secrets that no service uses. */
@Command(
    name = "docker secret rm",
    customSynopsis = "docker secret rm SECRET [SECRET...]",
    description = "Remove one or more secrets")
final class SecretRmCommand extends Subcommand {

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    return Futures.forEach(
        arguments(),
        reference ->
            context.daemon().secrets().remove(reference).thenRun(() -> context.print(reference)));
  }
}
