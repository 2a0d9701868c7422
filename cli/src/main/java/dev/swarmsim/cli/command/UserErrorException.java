package dev.swarmsim.cli.command;

/** A user error, printed as one sentence without a stack trace. */
public final class UserErrorException extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private final int exitCode;

  /**
   * @param exitCode one of {@link ExitCode}
   * @param message what is wrong and what to do, without a full stop
   */
  public UserErrorException(int exitCode, String message) {
    super(message);
    this.exitCode = exitCode;
  }

  /** Returns the exit code for this error. */
  public int exitCode() {
    return exitCode;
  }
}
