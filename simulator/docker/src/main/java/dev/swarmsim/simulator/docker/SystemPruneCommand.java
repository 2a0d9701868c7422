package dev.swarmsim.simulator.docker;

import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Removes ended containers, unused networks and images without a name, and volumes if asked to. */
@Command(
    name = "docker system prune",
    customSynopsis = "docker system prune [OPTIONS]",
    description = "Remove unused data")
final class SystemPruneCommand extends DockerCommand {
  @Mixin private PruneOptions options;

  @Option(
      names = {"-a", "--all"},
      description = "All images that no container needs.")
  private boolean all;

  @Option(names = "--volumes", description = "Also volumes that have no name.")
  private boolean volumes;

  @Override
  ArgumentCount argumentCount() {
    return ArgumentCount.NONE;
  }

  @Override
  void check() {
    if (volumes && !options.filters().get("until").isEmpty()) {
      throw DockerException.refusal(
          "ERROR: The \"until\" filter is not supported with \"--volumes\"");
    }
  }

  @Override
  CompletableFuture<Void> run(Session session) {
    if (!options.allows(
        session,
        """
        WARNING! This will remove:
          - all stopped containers
          - all networks not used by at least one container
          - all dangling images
        """)) {
      return Futures.done();
    }
    var daemon = session.daemon();
    return daemon
        .containers()
        .prune(options.filters())
        .thenAccept(ids -> Removed.print(session, "Deleted Containers:", ids))
        .thenCompose(ignored -> daemon.networks().prune(options.filters()))
        .thenAccept(names -> Removed.print(session, "Deleted Networks:", names))
        .thenAccept(
            ignored -> {
              if (volumes) {
                Removed.print(
                    session, "Deleted Volumes:", daemon.volumes().prune(options.filters()));
              }
              Removed.print(
                  session,
                  "Deleted Images:",
                  daemon
                      .images()
                      .prune(options.filters().with("dangling", Boolean.toString(!all)))
                      .stream()
                      .map(one -> one.what().toLowerCase(Locale.ROOT) + ": " + one.name())
                      .toList());
              session.print("Total reclaimed space: 0B");
            });
  }
}
