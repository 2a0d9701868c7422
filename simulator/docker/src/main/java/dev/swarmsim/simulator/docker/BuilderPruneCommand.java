package dev.swarmsim.simulator.docker;

import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Prunes the build cache, which is always empty. */
@Command(
    name = "docker builder prune",
    customSynopsis = "docker builder prune [OPTIONS]",
    description = "Remove build cache")
final class BuilderPruneCommand extends DockerCommand {
  @Mixin private PruneOptions options;

  @Option(
      names = {"-a", "--all"},
      description = "Includes cache that is not dangling.")
  private boolean all;

  @Override
  ArgumentCount argumentCount() {
    return ArgumentCount.NONE;
  }

  @Override
  CompletableFuture<Void> run(Session session) {
    if (options.allows(
        session, "WARNING! This will remove all " + (all ? "" : "dangling ") + "build cache.")) {
      session.print("Total reclaimed space: 0B");
    }
    return Futures.done();
  }
}
