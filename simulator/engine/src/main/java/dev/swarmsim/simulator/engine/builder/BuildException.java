package dev.swarmsim.simulator.engine.builder;

/** A build step failed. */
public final class BuildException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int exitCode;

  BuildException(String message) {
    this(0, message);
  }

  BuildException(int exitCode, String message) {
    super(message);
    this.exitCode = exitCode;
  }

  /** Returns the exit code of the RUN instruction that failed; 0 for any other error. */
  public int exitCode() {
    return exitCode;
  }
}
