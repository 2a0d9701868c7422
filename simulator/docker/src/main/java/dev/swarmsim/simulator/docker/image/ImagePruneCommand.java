package dev.swarmsim.simulator.docker.image;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.flag.PruneOptions;
import dev.swarmsim.simulator.docker.output.HumanSize;
import dev.swarmsim.simulator.docker.output.Removed;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Removes images of this node that no container needs. */
@Command(
    name = "docker image prune",
    customSynopsis = "docker image prune [OPTIONS]",
    description = "Remove unused images")
final class ImagePruneCommand extends Subcommand {
  @Mixin private PruneOptions options;

  @Option(
      names = {"-a", "--all"},
      description = "Also those that have a name.")
  private boolean all;

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    LongSupplier reclaimed = context.daemon().diskUsage().trackReclaimed();
    if (!options.allows(
        context,
        all
            ? "WARNING! This will remove all images without at least one container associated to"
                + " them."
            : "WARNING! This will remove all dangling images.")) {
      return Futures.done();
    }
    List<String> removed =
        context
            .daemon()
            .images()
            .prune(options.filters().with("dangling", Boolean.toString(!all)))
            .stream()
            .map(one -> one.what().toLowerCase(Locale.ROOT) + ": " + one.name())
            .toList();
    Removed.print(context, "Deleted Images:", removed);
    context.print("Total reclaimed space: " + HumanSize.decimal(reclaimed.getAsLong()));
    return Futures.done();
  }
}
