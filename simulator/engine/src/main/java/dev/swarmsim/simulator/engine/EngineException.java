package dev.swarmsim.simulator.engine;

/**
 * An error returned by an Engine. The docker command prints the message after "Error response from
 * daemon: "; the Engine API responds with the status.
 *
 * <p>It has no stack trace: it is a frequent result, and would only show the event loop.
 */
public final class EngineException extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private final int status;

  /**
   * @param status the HTTP status, 400 to 599
   */
  public EngineException(int status, String message) {
    super(message, null, true, false);
    this.status = status;
  }

  /** Returns the HTTP status. */
  public int status() {
    return status;
  }
}
