package dev.swarmsim.simulator.engine;

/** Thrown when the daemon stops before it responds to a request. It has no stack trace. */
public final class EngineLostException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /**
   * @param hostname the node whose daemon stopped
   */
  public EngineLostException(String hostname) {
    super(
        "error during connect: the Engine on %s ended before it answered: EOF".formatted(hostname),
        null,
        true,
        false);
  }
}
