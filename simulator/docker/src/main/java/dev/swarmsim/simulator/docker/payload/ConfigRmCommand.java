package dev.swarmsim.simulator.docker.payload;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;

/** Removes configs that no service uses. */
@Command(
    name = "docker config rm",
    customSynopsis = "docker config rm CONFIG [CONFIG...]",
    description = "Remove one or more configs")
final class ConfigRmCommand extends Subcommand {

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    return Futures.forEach(
        arguments(),
        reference ->
            context.daemon().configs().remove(reference).thenRun(() -> context.print(reference)));
  }
}
