package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import java.util.concurrent.CompletableFuture;

/** Base class of commands that act on each named container and print its name. */
abstract class EachContainerCommand extends Subcommand {

  @Override
  public final CompletableFuture<Void> run(CommandContext context) {
    return Futures.forEach(
        arguments(),
        reference -> act(context, reference).thenAccept(_ -> context.print(printed(reference))));
  }

  /** Acts on one container. Errors are reported after all containers are processed. */
  abstract CompletableFuture<?> act(CommandContext context, String reference);

  /** Returns the line to print on success. */
  String printed(String reference) {
    return reference;
  }
}
