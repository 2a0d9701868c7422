package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.simulator.docker.command.CommandContext;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Stops containers of this node, killing them after the timeout. */
@Command(
    name = "docker stop",
    customSynopsis = "docker stop [OPTIONS] CONTAINER [CONTAINER...]",
    description = "Stop one or more running containers")
final class StopCommand extends EachContainerCommand {
  @Mixin private GraceOption grace;

  @Override
  CompletableFuture<?> act(CommandContext context, String reference) {
    return context.engine().lifecycle().stop(reference, grace.nanos());
  }
}
