package dev.swarmsim.simulator.docker.volume;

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
import picocli.CommandLine.Option;

/** Removes the volumes of this node that no container has mounted. */
@Command(
    name = "docker volume prune",
    customSynopsis = "docker volume prune [OPTIONS]",
    description = "Remove unused local volumes")
final class VolumePruneCommand extends Subcommand {
  @Mixin private PruneOptions options;

  @Option(
      names = {"-a", "--all"},
      description = "Also removes named volumes.")
  private boolean all;

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    LongSupplier reclaimed = context.daemon().diskUsage().trackReclaimed();
    if (!options.allows(
        context,
        "WARNING! This will remove anonymous local volumes not used by at least one container.")) {
      return Futures.done();
    }
    Removed.print(
        context,
        "Deleted Volumes:",
        context
            .daemon()
            .volumes()
            .prune(all ? options.filters().with("all", "true") : options.filters()));
    context.print("Total reclaimed space: " + HumanSize.decimal(reclaimed.getAsLong()));
    return Futures.done();
  }
}
