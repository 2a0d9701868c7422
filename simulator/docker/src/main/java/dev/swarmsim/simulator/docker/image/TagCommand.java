package dev.swarmsim.simulator.docker.image;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;

/** Tags an image of this node. */
@Command(
    name = "docker tag",
    customSynopsis = "docker tag SOURCE_IMAGE[:TAG] TARGET_IMAGE[:TAG]",
    description = "Create a tag TARGET_IMAGE that refers to SOURCE_IMAGE")
final class TagCommand extends Subcommand {

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    context.daemon().images().tag(arguments().get(0), arguments().get(1));
    return Futures.done();
  }
}
