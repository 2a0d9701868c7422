package dev.swarmsim.simulator.docker.command;

import dev.swarmsim.simulator.wording.Phrase;

/** Failure of a docker command, with its message and exit code, and without a stack trace. */
public final class DockerException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Prefix of errors that come from the daemon. */
  public static final String DAEMON = "Error response from daemon: ";

  private final int exitCode;

  public DockerException(int exitCode, String message) {
    super(message, null, true, false);
    this.exitCode = exitCode;
  }

  /** Creates a client error with exit code 1. */
  public static DockerException refusal(String message) {
    return new DockerException(1, message);
  }

  /** Creates a daemon error with exit code 1. */
  public static DockerException daemon(String message) {
    return new DockerException(1, DAEMON + message);
  }

  /** Creates the error for a Docker feature that is not simulated, with exit code 125. */
  public static DockerException notSimulated(String what) {
    return new DockerException(125, Phrase.NOT_SIMULATED.with(what));
  }

  public int exitCode() {
    return exitCode;
  }
}
