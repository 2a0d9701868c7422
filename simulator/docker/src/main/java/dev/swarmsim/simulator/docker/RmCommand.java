package dev.swarmsim.simulator.docker;

import dev.swarmsim.simulator.engine.EngineException;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Removes containers of this node. */
@Command(
    name = "docker rm",
    customSynopsis = "docker rm [OPTIONS] CONTAINER [CONTAINER...]",
    description = "Remove one or more containers")
final class RmCommand extends DockerCommand {
  private static final int NOT_FOUND = 404;

  @Option(
      names = {"-f", "--force"},
      description = "Also those that run.")
  private boolean force;

  @Option(
      names = {"-v", "--volumes"},
      description = "With their volumes that have no name.")
  private boolean volumes;

  @Override
  ArgumentCount argumentCount() {
    return ArgumentCount.atLeast(1);
  }

  @Override
  CompletableFuture<Void> run(Session session) {
    return Futures.forEach(arguments(), reference -> remove(session, reference));
  }

  /** With {@code --force}, a missing container is reported but does not change the exit code. */
  private CompletableFuture<Void> remove(Session session, String reference) {
    return session
        .engine()
        .life()
        .remove(reference, force, volumes)
        .thenRun(() -> session.print(reference))
        .exceptionallyCompose(
            failure -> {
              if (force
                  && Futures.cause(failure) instanceof EngineException error
                  && error.status() == NOT_FOUND) {
                session.complain(Futures.refusal(failure));
                return Futures.done();
              }
              return CompletableFuture.failedFuture(failure);
            });
  }
}
