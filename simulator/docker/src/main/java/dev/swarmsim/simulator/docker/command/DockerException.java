package dev.swarmsim.simulator.docker.command;

import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.engine.EngineException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Failure of a docker command, with its message and exit code, and without a stack trace. */
public final class DockerException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Prefix of errors that come from the daemon. */
  public static final String DAEMON = "Error response from daemon: ";

  private final int exitCode;
  private final transient Optional<Gap> gap;
  private final transient List<EngineException> causes;

  public DockerException(int exitCode, String message) {
    this(exitCode, message, Optional.empty(), List.of());
  }

  private DockerException(
      int exitCode, String message, Optional<Gap> gap, List<EngineException> causes) {
    super(message, null, true, false);
    this.exitCode = exitCode;
    this.gap = gap;
    this.causes = causes;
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
    return lacking(125, "swarmsim does not simulate " + what);
  }

  /** Creates an error whose message says what is not simulated. */
  public static DockerException lacking(int exitCode, String message) {
    return new DockerException(exitCode, message, Optional.of(new Gap(message.strip())), List.of());
  }

  /** Returns this error as the summary of some failures, with their gap and their causes. */
  public DockerException because(List<? extends Throwable> failures) {
    Optional<Gap> first = gap;
    var all = new ArrayList<EngineException>();
    for (Throwable failure : failures) {
      Throwable cause = Futures.cause(failure);
      if (cause instanceof EngineException error) {
        first = first.or(error::gap);
        all.add(error);
      } else if (cause instanceof DockerException error) {
        first = first.or(error::gap);
        // An error of unknown origin must not make the summary look like a rejection.
        all.addAll(
            error.causes.isEmpty()
                ? List.of(new EngineException(500, error.getMessage()))
                : error.causes);
      }
    }
    return new DockerException(exitCode, getMessage(), first, all);
  }

  /** Returns what the command needs and is not simulated. */
  public Optional<Gap> gap() {
    return gap;
  }

  /** Returns the errors of the Engine that have led to this one, as far as they are known. */
  public List<EngineException> causes() {
    return causes;
  }

  public int exitCode() {
    return exitCode;
  }
}
