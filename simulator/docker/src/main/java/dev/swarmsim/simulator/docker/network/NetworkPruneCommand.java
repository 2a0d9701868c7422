package dev.swarmsim.simulator.docker.network;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.flag.PruneOptions;
import dev.swarmsim.simulator.docker.output.Removed;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Removes the networks that nothing uses. */
@Command(
    name = "docker network prune",
    customSynopsis = "docker network prune [OPTIONS]",
    description = "Remove all unused networks")
final class NetworkPruneCommand extends Subcommand {

  @Mixin private PruneOptions options;

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    if (!options.allows(
        context,
        "WARNING! This will remove all custom networks not used by at least one container.")) {
      return Futures.done();
    }
    return context
        .daemon()
        .networks()
        .prune(options.filters())
        .thenAccept(names -> Removed.print(context, "Deleted Networks:", names));
  }
}
