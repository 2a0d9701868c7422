package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.output.InspectingCommand;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;

/** Prints containers of this node as API JSON. */
@Command(
    name = "docker container inspect",
    customSynopsis = "docker container inspect [OPTIONS] CONTAINER [CONTAINER...]",
    description = "Display detailed information on one or more containers")
final class ContainerInspectCommand extends InspectingCommand {
  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    return inspectLocal(context, reference -> context.inspect(reference));
  }
}
