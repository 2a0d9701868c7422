package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.simulator.docker.command.ArgumentCount;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import java.util.concurrent.CompletableFuture;

/** Does one thing to each container that is named, and prints the name. */
abstract class EachContainerCommand extends Subcommand {
  @Override
  public final ArgumentCount argumentCount() {
    return ArgumentCount.atLeast(1);
  }

  @Override
  public final CompletableFuture<Void> run(CommandContext context) {
    return Futures.forEach(
        arguments(),
        reference ->
            act(context, reference).thenAccept(ignored -> context.print(printed(reference))));
  }

  /** Does it; what is refused is told after the others had their turn. */
  abstract CompletableFuture<?> act(CommandContext context, String reference);

  /** What is printed once it is done. */
  String printed(String reference) {
    return reference;
  }
}
