package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.simulator.docker.command.CommandContext;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;

/** Starts containers of this node that do not run. */
@Command(
    name = "docker start",
    customSynopsis = "docker start [OPTIONS] CONTAINER [CONTAINER...]",
    description = "Start one or more stopped containers")
final class StartCommand extends EachContainerCommand {
  @Override
  CompletableFuture<?> act(CommandContext context, String reference) {
    return context.engine().lifecycle().start(reference);
  }
}
