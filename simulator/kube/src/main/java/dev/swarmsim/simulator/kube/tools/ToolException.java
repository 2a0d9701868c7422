package dev.swarmsim.simulator.kube.tools;

import dev.swarmsim.simulator.base.gap.Gap;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/** An error that ends a tool, which prints it in its own form. */
final class ToolException extends RuntimeException {
  /** The exit code of etcd's tools for wrong arguments. */
  static final int BAD_ARGUMENTS = 128;

  /** The exit code of etcd's tools for a flag with an unsupported value. */
  static final int BAD_FEATURE = 4;

  /** What an error says beyond its text. */
  enum Kind {
    FAILURE,
    /** etcd has rejected the request, which has had no effect. */
    REJECTION,
    /** The message says what is not simulated. */
    GAP
  }

  private static final long serialVersionUID = 1;

  private final int exitCode;
  private final Kind kind;

  /** Creates an error with the exit code 1. An empty message is not printed. */
  ToolException(String message) {
    this(message, 1);
  }

  ToolException(String message, int exitCode) {
    this(message, exitCode, Kind.FAILURE);
  }

  ToolException(String message, int exitCode, Kind kind) {
    super(message);
    this.kind = kind;
    this.exitCode = exitCode;
  }

  /** Returns an error whose message says what is not simulated. */
  static ToolException lacking(String message) {
    return new ToolException(message, 1, Kind.GAP);
  }

  boolean isRejection() {
    return kind == Kind.REJECTION;
  }

  Optional<Gap> gap() {
    return kind == Kind.GAP ? Optional.of(new Gap(getMessage())) : Optional.empty();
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
