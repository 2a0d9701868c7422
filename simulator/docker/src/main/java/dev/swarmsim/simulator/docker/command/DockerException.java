package dev.swarmsim.simulator.docker.command;

import dev.swarmsim.simulator.phrase.Phrase;

/** The docker command itself gives up, with the text it prints and the code it exits with. */
public final class DockerException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** How docker introduces what its daemon says. */
  public static final String DAEMON = "Error response from daemon: ";

  private final int exitCode;

  public DockerException(int exitCode, String message) {
    super(message);
    this.exitCode = exitCode;
  }

  /** A refusal by the client, exit code 1. */
  public static DockerException refusal(String message) {
    return new DockerException(1, message);
  }

  /** A refusal that docker would hear from its daemon, exit code 1. */
  public static DockerException daemon(String message) {
    return new DockerException(1, DAEMON + message);
  }

  /** Something that Docker has and the simulation has not, exit code 125. */
  public static DockerException notSimulated(String what) {
    return new DockerException(125, Phrase.NOT_SIMULATED.with(what));
  }

  public int exitCode() {
    return exitCode;
  }
}
