package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.ImageNameValidator;
import dev.swarmsim.simulator.engine.dockerd.ImagePull;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Creates a standalone container, pulling its image if necessary. */
final class ContainerCreation {
  /** Exit code of {@code docker run} if the container cannot be created. */
  private static final int CREATE_FAILED = 125;

  private ContainerCreation() {}

  /** Creates the container and returns its id; errors have exit code 125. */
  static CompletableFuture<String> create(
      CommandContext context, StandaloneOptions options, List<String> words, boolean attached) {
    return Futures.done()
        .thenCompose(_ -> image(context, words.getFirst()))
        .thenCompose(_ ->
            context
                .daemon()
                .containers()
                .create(options.name(), options.body(words, context, attached)))
        .thenApply(id -> {
          context
              .daemon()
              .containers()
              .warnings(id)
              .forEach(text -> context.printError("WARNING: " + text));
          return id;
        })
        .exceptionallyCompose(failure -> CompletableFuture.failedFuture(runError(failure)));
  }

  private static CompletableFuture<?> image(CommandContext context, String image) {
    var images = context.engine().images();
    if (images.find(image).isPresent()) {
      return Futures.done();
    }
    String invalid = ImageNameValidator.errorMessage(image);
    if (!invalid.isEmpty()) {
      throw error(CREATE_FAILED, invalid);
    }
    boolean tagged = image.lastIndexOf(':') > image.lastIndexOf('/');
    String name = tagged ? image : image + ":latest";
    context.printError("Unable to find image '" + name + "' locally");
    ImagePull pull = context.daemon().images().pull(name, context.login(name));
    return pull.accepted()
        .thenCompose(_ ->
            pull.follow((_, status) -> {
              if (status.startsWith("Status: ")) {
                context.printError(status);
              }
            }));
  }

  /** Converts a failure to the error that {@code docker run} prints. */
  static Throwable runError(Throwable failure) {
    String text =
        switch (Futures.cause(failure)) {
          case EngineException engine -> DockerException.DAEMON + engine.getMessage();

          case Throwable other -> "";
        };
    if (text.isEmpty()) {
      return Futures.cause(failure);
    }
    // The docker command tells a program that cannot start from other errors by these words.
    boolean missing =
        text.contains("executable file not found") || text.contains("no such file or directory");
    boolean denied = text.contains("permission denied") || text.contains("is a directory");
    DockerException error = error(missing ? 127 : denied ? 126 : CREATE_FAILED, text);
    // The container may have been created, so only a gap is passed on.
    return error.because(List.of(error, failure));
  }

  private static DockerException error(int exitCode, String text) {
    return new DockerException(
        exitCode, "docker: " + text + "\n\nRun 'docker run --help' for more information");
  }
}
