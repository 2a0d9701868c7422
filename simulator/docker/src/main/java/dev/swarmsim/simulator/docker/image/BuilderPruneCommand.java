package dev.swarmsim.simulator.docker.image;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.flag.PruneOptions;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Prunes the build cache, which is always empty. */
@Command(
    name = "docker builder prune",
    customSynopsis = "docker builder prune [OPTIONS]",
    description = "Remove build cache")
final class BuilderPruneCommand extends Subcommand {
  @Mixin private PruneOptions options;

  @Option(
      names = {"-a", "--all"},
      description = "Includes cache that is not dangling.")
  private boolean all;

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    if (options.allows(
        context, "WARNING! This will remove all " + (all ? "" : "dangling ") + "build cache.")) {
      context.print("Total reclaimed space: 0B");
    }
    return Futures.done();
  }
}
