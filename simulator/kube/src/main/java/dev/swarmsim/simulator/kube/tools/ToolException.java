package dev.swarmsim.simulator.kube.tools;

import java.util.concurrent.CompletionException;

/** An error that ends a tool, which prints it in its own form. */
final class ToolException extends RuntimeException {
  /** The exit code of etcd's tools for wrong arguments. */
  static final int BAD_ARGUMENTS = 128;

  private static final long serialVersionUID = 1;

  private final int exitCode;

  /** Creates an error with the exit code 1. An empty message is not printed. */
  ToolException(String message) {
    this(message, 1);
  }

  ToolException(String message, int exitCode) {
    super(message);
    this.exitCode = exitCode;
  }

  int exitCode() {
    return exitCode;
  }

  /** Returns the message of a tool's error with which a future has failed. Any other is a bug. */
  static String message(Throwable failure) {
    if (cause(failure) instanceof ToolException error) {
      return error.getMessage();
    }
    throw new CompletionException(cause(failure));
  }

  /** Returns what a future has failed with. */
  static Throwable cause(Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null
        ? failure.getCause()
        : failure;
  }
}
