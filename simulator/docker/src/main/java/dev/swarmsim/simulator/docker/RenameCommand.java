package dev.swarmsim.simulator.docker;

import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;

/** Gives a container of one's own another name. */
@Command(
    name = "docker rename",
    customSynopsis = "docker rename CONTAINER NEW_NAME",
    description = "Rename a container")
final class RenameCommand extends DockerCommand {
  @Override
  ArgumentCount argumentCount() {
    return ArgumentCount.exactly(2);
  }

  @Override
  CompletableFuture<Void> run(Session session) {
    return session.daemon().containers().rename(arguments().get(0), arguments().get(1));
  }
}
