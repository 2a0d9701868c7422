package dev.swarmsim.simulator.docker.volume;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.output.InspectingCommand;
import dev.swarmsim.simulator.engine.json.VolumeJson;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;

/** Prints volumes of this node as API JSON. */
@Command(
    name = "docker volume inspect",
    customSynopsis = "docker volume inspect [OPTIONS] VOLUME [VOLUME...]",
    description = "Display detailed information on one or more volumes")
final class VolumeInspectCommand extends InspectingCommand {
  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    return inspectLocal(context, name -> VolumeJson.of(context.engine().volumes().find(name)));
  }
}
