package dev.swarmsim.simulator.docker.image;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.output.InspectingCommand;
import dev.swarmsim.simulator.engine.json.ImageJson;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;

/** Prints images of this node as JSON. */
@Command(
    name = "docker image inspect",
    customSynopsis = "docker image inspect [OPTIONS] IMAGE [IMAGE...]",
    description = "Display detailed information on one or more images")
final class ImageInspectCommand extends InspectingCommand {

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    return inspectLocal(
        context, reference -> ImageJson.inspected(context.daemon().images().local(reference)));
  }
}
