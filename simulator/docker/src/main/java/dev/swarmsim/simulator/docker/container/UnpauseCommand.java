package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.simulator.docker.command.CommandContext;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;

/** Resumes paused containers. */
@Command(
    name = "docker unpause",
    customSynopsis = "docker unpause CONTAINER [CONTAINER...]",
    description = "Unpause all processes within one or more containers")
final class UnpauseCommand extends EachContainerCommand {
  @Override
  CompletableFuture<?> act(CommandContext context, String reference) {
    return context.engine().lifecycle().pause(reference, false);
  }
}
