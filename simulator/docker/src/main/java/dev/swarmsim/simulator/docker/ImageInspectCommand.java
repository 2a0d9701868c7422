package dev.swarmsim.simulator.docker;

import dev.swarmsim.simulator.json.ImageJson;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;

/** Prints images of this node as JSON. */
@Command(
    name = "docker image inspect",
    customSynopsis = "docker image inspect [OPTIONS] IMAGE [IMAGE...]",
    description = "Display detailed information on one or more images")
final class ImageInspectCommand extends InspectingCommand {

  @Override
  CompletableFuture<Void> run(Session session) {
    return inspectLocal(
        session, reference -> ImageJson.inspected(session.daemon().images().find(reference)));
  }
}
