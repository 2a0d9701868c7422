package dev.swarmsim.simulator.engine;

import dev.swarmsim.simulator.base.gap.Gap;
import java.util.Optional;

/**
 * An error returned by an Engine. The docker command prints the message after "Error response from
 * daemon: "; the Engine API responds with the status.
 *
 * <p>It has no stack trace: it is a frequent result, and would only show the event loop.
 */
public final class EngineException extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private final int status;
  private final boolean rejection;
  private final transient Optional<Gap> gap;
  private final transient Optional<String> missingContainer;

  /**
   * @param status the HTTP status, 400 to 599
   */
  public EngineException(int status, String message) {
    this(status, message, status == 404 || status == 409, Optional.empty(), Optional.empty());
  }

  private EngineException(
      int status,
      String message,
      boolean rejection,
      Optional<Gap> gap,
      Optional<String> missingContainer) {
    super(message, null, true, false);
    this.status = status;
    this.rejection = rejection;
    this.gap = gap;
    this.missingContainer = missingContainer;
  }

  /** Returns the error for what is not simulated. */
  public static EngineException notSimulated(int status, String message) {
    return new EngineException(
        status, message, false, Optional.of(new Gap(message)), Optional.empty());
  }

  static EngineException rejection(int status, String message) {
    return new EngineException(status, message, true, Optional.empty(), Optional.empty());
  }

  static EngineException noSuchContainer(String reference) {
    return new EngineException(
        404, "No such container: " + reference, true, Optional.empty(), Optional.of(reference));
  }

  /** Returns the HTTP status. */
  public int status() {
    return status;
  }

  /** Returns whether the request certainly had no effect. */
  public boolean isRejection() {
    return rejection;
  }

  /** Returns what the request needs and is not simulated. */
  public Optional<Gap> gap() {
    return gap;
  }

  /** Returns the reference that has matched no container. */
  public Optional<String> missingContainer() {
    return missingContainer;
  }
}
