package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.engine.EngineException;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Removes containers of this node. */
@Command(
    name = "docker rm",
    customSynopsis = "docker rm [OPTIONS] CONTAINER [CONTAINER...]",
    description = "Remove one or more containers")
final class RmCommand extends Subcommand {
  private static final int NOT_FOUND = 404;

  @Option(
      names = {"-f", "--force"},
      description = "Also those that run.")
  private boolean force;

  @Option(
      names = {"-v", "--volumes"},
      description = "Also removes their anonymous volumes.")
  private boolean volumes;

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    return Futures.forEach(arguments(), reference -> remove(context, reference));
  }

  /** With {@code --force}, a missing container is reported but does not change the exit code. */
  private CompletableFuture<Void> remove(CommandContext context, String reference) {
    return context
        .engine()
        .lifecycle()
        .remove(reference, force, volumes)
        .thenRun(() -> context.print(reference))
        .exceptionallyCompose(failure -> {
          if (force
              && Futures.cause(failure) instanceof EngineException error
              && error.status() == NOT_FOUND) {
            context.printError(Futures.refusal(failure));
            context.streams().missed(reference);
            return Futures.done();
          }
          return CompletableFuture.failedFuture(failure);
        });
  }
}
