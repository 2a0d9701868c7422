package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.simulator.docker.command.CommandContext;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;

/** Pauses containers. */
@Command(
    name = "docker pause",
    customSynopsis = "docker pause CONTAINER [CONTAINER...]",
    description = "Pause all processes within one or more containers")
final class PauseCommand extends EachContainerCommand {
  @Override
  CompletableFuture<?> act(CommandContext context, String reference) {
    return context.engine().lifecycle().pause(reference, true);
  }
}
