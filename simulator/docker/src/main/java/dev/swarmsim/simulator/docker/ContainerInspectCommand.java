package dev.swarmsim.simulator.docker;

import dev.swarmsim.simulator.json.ContainerJson;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;

/** Prints containers of this node as the API shows them. */
@Command(
    name = "docker container inspect",
    customSynopsis = "docker container inspect [OPTIONS] CONTAINER [CONTAINER...]",
    description = "Display detailed information on one or more containers")
final class ContainerInspectCommand extends InspectingCommand {
  @Override
  CompletableFuture<Void> run(Session session) {
    return inspectLocal(
        session,
        reference -> ContainerJson.inspected(session.daemon().containers().find(reference)));
  }
}
