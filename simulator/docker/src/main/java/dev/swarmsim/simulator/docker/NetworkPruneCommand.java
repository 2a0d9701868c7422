package dev.swarmsim.simulator.docker;

import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Removes the networks that nothing uses. */
@Command(
    name = "docker network prune",
    customSynopsis = "docker network prune [OPTIONS]",
    description = "Remove all unused networks")
final class NetworkPruneCommand extends DockerCommand {

  @Mixin private PruneOptions options;

  @Override
  ArgumentCount argumentCount() {
    return ArgumentCount.NONE;
  }

  @Override
  CompletableFuture<Void> run(Session session) {
    if (!options.allows(
        session,
        "WARNING! This will remove all custom networks not used by at least one container.")) {
      return Futures.done();
    }
    return session
        .daemon()
        .networks()
        .prune(options.filters())
        .thenAccept(names -> Removed.print(session, "Deleted Networks:", names));
  }
}
