package dev.swarmsim.simulator.docker;

import dev.swarmsim.simulator.json.VolumeJson;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;

/** Prints volumes of this node as the API shows them. */
@Command(
    name = "docker volume inspect",
    customSynopsis = "docker volume inspect [OPTIONS] VOLUME [VOLUME...]",
    description = "Display detailed information on one or more volumes")
final class VolumeInspectCommand extends InspectingCommand {
  @Override
  CompletableFuture<Void> run(Session session) {
    return inspectLocal(session, name -> VolumeJson.of(session.engine().volumes().find(name)));
  }
}
