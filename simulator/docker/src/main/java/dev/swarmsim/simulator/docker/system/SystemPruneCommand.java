package dev.swarmsim.simulator.docker.system;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.flag.PruneOptions;
import dev.swarmsim.simulator.docker.output.HumanSize;
import dev.swarmsim.simulator.docker.output.Removed;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Removes ended containers, unused networks and images without a name, and volumes if asked to. */
@Command(
    name = "docker system prune",
    customSynopsis = "docker system prune [OPTIONS]",
    description = "Remove unused data")
final class SystemPruneCommand extends Subcommand {
  @Mixin private PruneOptions options;

  @Option(
      names = {"-a", "--all"},
      description = "All images that no container needs.")
  private boolean all;

  @Option(names = "--volumes", description = "Also volumes that have no name.")
  private boolean volumes;

  @Override
  public void check() {
    if (volumes && !options.filters().get("until").isEmpty()) {
      throw DockerException.refusal(
          "ERROR: The \"until\" filter is not supported with \"--volumes\"");
    }
  }

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    LongSupplier reclaimed = context.daemon().diskUsage().trackReclaimed();
    if (!options.allows(
        context,
        """
        WARNING! This will remove:
          - all stopped containers
          - all networks not used by at least one container
          - all dangling images
        """)) {
      return Futures.done();
    }
    var daemon = context.daemon();
    return daemon
        .containers()
        .prune(options.filters())
        .thenAccept(ids -> Removed.print(context, "Deleted Containers:", ids))
        .thenCompose(_ -> daemon.networks().prune(options.filters()))
        .thenAccept(names -> Removed.print(context, "Deleted Networks:", names))
        .thenAccept(_ -> {
          if (volumes) {
            Removed.print(context, "Deleted Volumes:", daemon.volumes().prune(options.filters()));
          }
          Removed.print(
              context,
              "Deleted Images:",
              daemon
                  .images()
                  .prune(options.filters().with("dangling", Boolean.toString(!all)))
                  .stream()
                  .map(one -> one.what().toLowerCase(Locale.ROOT) + ": " + one.name())
                  .toList());
          context.print("Total reclaimed space: " + HumanSize.decimal(reclaimed.getAsLong()));
        });
  }
}
