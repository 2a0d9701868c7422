package dev.swarmsim.simulator.docker.image;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.engine.EngineImages;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Removes or untags images of this node. */
@Command(
    name = "docker rmi",
    customSynopsis = "docker rmi [OPTIONS] IMAGE [IMAGE...]",
    description = "Remove one or more images")
final class ImageRmCommand extends Subcommand {
  @Option(
      names = {"-f", "--force"},
      description = "Also those that ended containers were made of.")
  private boolean force;

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    return Futures.forEach(
        arguments(),
        reference -> {
          for (EngineImages.Removal one : context.engine().images().remove(reference, force)) {
            context.print(one.what() + ": " + one.name());
          }
          return Futures.done();
        });
  }
}
