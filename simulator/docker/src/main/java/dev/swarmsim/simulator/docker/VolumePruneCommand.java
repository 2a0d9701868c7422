package dev.swarmsim.simulator.docker;

import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Removes the volumes of this node that no container has mounted. */
@Command(
    name = "docker volume prune",
    customSynopsis = "docker volume prune [OPTIONS]",
    description = "Remove unused local volumes")
final class VolumePruneCommand extends DockerCommand {
  @Mixin private PruneOptions options;

  @Option(
      names = {"-a", "--all"},
      description = "Also those that somebody named.")
  private boolean all;

  @Override
  ArgumentCount argumentCount() {
    return ArgumentCount.NONE;
  }

  @Override
  CompletableFuture<Void> run(Session session) {
    if (!options.allows(
        session,
        "WARNING! This will remove anonymous local volumes not used by at least one container.")) {
      return Futures.done();
    }
    Removed.print(
        session,
        "Deleted Volumes:",
        session
            .daemon()
            .volumes()
            .prune(all ? options.filters().with("all", "true") : options.filters()));
    session.print("Total reclaimed space: 0B");
    return Futures.done();
  }
}
