package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.dockerd.ImagePull;
import dev.swarmsim.simulator.engine.EngineException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Makes a container of one's own, pulling its image first if it is not here. */
final class ContainerCreation {
  /** What {@code docker run} exits with if there is no container in the end. */
  private static final int NOT_MADE = 125;

  private ContainerCreation() {}

  /** Completes with its id; a refusal exits with 125. */
  static CompletableFuture<String> create(
      CommandContext context, OwnContainerOptions options, List<String> words) {
    return Futures.done()
        .thenCompose(ignored -> image(context, words.getFirst()))
        .thenCompose(
            ignored ->
                context
                    .daemon()
                    .containers()
                    .create(options.name(), options.body(words, context.files())))
        .exceptionallyCompose(failure -> CompletableFuture.failedFuture(refused(failure)));
  }

  private static CompletableFuture<?> image(CommandContext context, String image) {
    var images = context.engine().images();
    if (images.find(image).isPresent()) {
      return Futures.done();
    }
    boolean tagged = image.lastIndexOf(':') > image.lastIndexOf('/');
    String name = tagged ? image : image + ":latest";
    context.complain("Unable to find image '" + name + "' locally");
    ImagePull pull = context.daemon().images().pull(name);
    return pull.accepted()
        .thenCompose(
            accepted ->
                pull.follow(
                    (id, status) -> {
                      if (status.startsWith("Status: ")) {
                        context.complain(status);
                      }
                    }));
  }

  /** A refusal as {@code docker run} tells it. */
  static Throwable refused(Throwable failure) {
    String text =
        switch (Futures.cause(failure)) {
          case EngineException engine -> DockerException.DAEMON + engine.getMessage();

          case Throwable other -> "";
        };
    return text.isEmpty()
        ? Futures.cause(failure)
        : new DockerException(
            NOT_MADE, "docker: " + text + "\n\nRun 'docker run --help' for more information");
  }
}
