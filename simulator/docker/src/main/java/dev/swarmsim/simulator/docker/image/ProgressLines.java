package dev.swarmsim.simulator.docker.image;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.ImageProgress;
import dev.swarmsim.simulator.engine.builder.BuildException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Prints the progress of a build, pull, push or load as docker prints it into a pipe, without
 * colours.
 */
record ProgressLines(Consumer<String> out) implements Consumer<ImageProgress> {
  static ProgressLines of(CommandContext context, boolean quiet) {
    return new ProgressLines(quiet ? _ -> {} : context::printText);
  }

  @Override
  public void accept(ImageProgress message) {
    switch (message) {
      case ImageProgress.Text(String text) ->
          out.accept(text.replace("\u001b[91m", "").replace("\u001b[0m", ""));
      case ImageProgress.Status(String id, String status) ->
          out.accept((id.isEmpty() ? "" : id + ": ") + status + "\n");
      case ImageProgress.Aux forPrograms -> {}
    }
  }

  /** Converts an error that ends a stream of progress. Docker prints it without a prefix. */
  static <T> CompletableFuture<T> failed(Throwable failure) {
    return CompletableFuture.failedFuture(
        switch (Futures.cause(failure)) {
          case BuildException step ->
              new DockerException(Math.max(1, step.exitCode()), step.getMessage());
          case EngineException error ->
              DockerException.refusal(error.getMessage()).because(List.of(error));
          case Throwable other -> other;
        });
  }
}
