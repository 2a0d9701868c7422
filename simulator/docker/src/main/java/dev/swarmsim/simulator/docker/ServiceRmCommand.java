package dev.swarmsim.simulator.docker;

import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;

/** Removes services. */
@Command(
    name = "docker service rm",
    customSynopsis = "docker service rm SERVICE [SERVICE...]",
    description = "Remove one or more services")
final class ServiceRmCommand extends DockerCommand {
  @Override
  ArgumentCount argumentCount() {
    return ArgumentCount.atLeast(1);
  }

  @Override
  CompletableFuture<Void> run(Session session) {
    return Futures.forEach(
        arguments(),
        reference ->
            session.daemon().services().remove(reference).thenRun(() -> session.print(reference)));
  }
}
