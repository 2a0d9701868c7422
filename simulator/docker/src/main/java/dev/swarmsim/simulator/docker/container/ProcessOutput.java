package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.engine.ExecReader;
import java.util.concurrent.CompletableFuture;

/** Prints the output of a process in a container, and ends with its exit code. */
final class ProcessOutput implements ExecReader {
  private final CommandContext context;
  private final CompletableFuture<Void> end = new CompletableFuture<>();

  ProcessOutput(CommandContext context) {
    this.context = context;
  }

  /** Completes when the process exits; fails unless the exit code is 0. */
  CompletableFuture<Void> end() {
    return end;
  }

  @Override
  public void printed(String text, boolean error) {
    if (error) {
      context.printErrorText(text);
    } else {
      context.printText(text);
    }
  }

  @Override
  public void lacked(Gap gap) {
    if (gap.stops()) {
      context.printError("swarmsim: " + gap.sentence());
    }
    context.streams().lacks(gap);
  }

  @Override
  public void ended(int exitCode) {
    if (exitCode == 0) {
      end.complete(null);
    } else {
      end.completeExceptionally(new DockerException(exitCode, ""));
    }
  }
}
