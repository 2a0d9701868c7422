package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.simulator.docker.command.CommandContext;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Stops containers of this node and starts them again. */
@Command(
    name = "docker restart",
    customSynopsis = "docker restart [OPTIONS] CONTAINER [CONTAINER...]",
    description = "Restart one or more containers")
final class RestartCommand extends EachContainerCommand {
  @Mixin private GraceOption grace;

  @Override
  CompletableFuture<?> act(CommandContext context, String reference) {
    return context.engine().lifecycle().restart(reference, grace.nanos());
  }
}
