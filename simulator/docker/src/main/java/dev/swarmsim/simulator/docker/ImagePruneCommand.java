package dev.swarmsim.simulator.docker;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Removes images of this node that no container needs. */
@Command(
    name = "docker image prune",
    customSynopsis = "docker image prune [OPTIONS]",
    description = "Remove unused images")
final class ImagePruneCommand extends DockerCommand {
  @Mixin private PruneOptions options;

  @Option(
      names = {"-a", "--all"},
      description = "Also those that have a name.")
  private boolean all;

  @Override
  ArgumentCount argumentCount() {
    return ArgumentCount.NONE;
  }

  @Override
  CompletableFuture<Void> run(Session session) {
    if (!options.allows(
        session,
        all
            ? "WARNING! This will remove all images without at least one container associated to"
                + " them."
            : "WARNING! This will remove all dangling images.")) {
      return Futures.done();
    }
    List<String> removed =
        session
            .daemon()
            .images()
            .prune(options.filters().with("dangling", Boolean.toString(!all)))
            .stream()
            .map(one -> one.what().toLowerCase(Locale.ROOT) + ": " + one.name())
            .toList();
    Removed.print(session, "Deleted Images:", removed);
    session.print("Total reclaimed space: 0B");
    return Futures.done();
  }
}
