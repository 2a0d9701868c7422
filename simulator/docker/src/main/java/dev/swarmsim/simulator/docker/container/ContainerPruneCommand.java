package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.flag.PruneOptions;
import dev.swarmsim.simulator.docker.output.HumanSize;
import dev.swarmsim.simulator.docker.output.Removed;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Removes the containers of this node that do not run. */
@Command(
    name = "docker container prune",
    customSynopsis = "docker container prune [OPTIONS]",
    description = "Remove all stopped containers")
final class ContainerPruneCommand extends Subcommand {
  @Mixin private PruneOptions options;

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    LongSupplier reclaimed = context.daemon().diskUsage().trackReclaimed();
    if (!options.allows(context, "WARNING! This will remove all stopped containers.")) {
      return Futures.done();
    }
    return context
        .daemon()
        .containers()
        .prune(options.filters())
        .thenAccept(ids -> {
          Removed.print(context, "Deleted Containers:", ids);
          context.print("Total reclaimed space: " + HumanSize.decimal(reclaimed.getAsLong()));
        });
  }
}
