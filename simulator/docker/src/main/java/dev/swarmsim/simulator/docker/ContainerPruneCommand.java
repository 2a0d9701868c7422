package dev.swarmsim.simulator.docker;

import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Removes the containers of this node that do not run. */
@Command(
    name = "docker container prune",
    customSynopsis = "docker container prune [OPTIONS]",
    description = "Remove all stopped containers")
final class ContainerPruneCommand extends DockerCommand {
  @Mixin private PruneOptions options;

  @Override
  ArgumentCount argumentCount() {
    return ArgumentCount.NONE;
  }

  @Override
  CompletableFuture<Void> run(Session session) {
    if (!options.allows(session, "WARNING! This will remove all stopped containers.")) {
      return Futures.done();
    }
    return session
        .daemon()
        .containers()
        .prune(options.filters())
        .thenAccept(
            ids -> {
              Removed.print(session, "Deleted Containers:", ids);
              session.print("Total reclaimed space: 0B");
            });
  }
}
