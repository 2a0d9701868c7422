package dev.swarmsim.simulator.docker;

import dev.swarmsim.simulator.engine.ExecReader;
import java.util.concurrent.CompletableFuture;

/** Prints the output of a process in a container, and ends with its exit code. */
final class ProcessOutput implements ExecReader {
  private final Session session;
  private final CompletableFuture<Void> end = new CompletableFuture<>();

  ProcessOutput(Session session) {
    this.session = session;
  }

  /** Completes when the process exits; fails unless the exit code is 0. */
  CompletableFuture<Void> end() {
    return end;
  }

  @Override
  public void printed(String text, boolean error) {
    if (error) {
      session.complainText(text);
    } else {
      session.printText(text);
    }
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
