package dev.swarmsim.simulator.base.text.json;

/**
 * Thrown for malformed JSON or an invalid field. The Engine API responds with 400 and this message.
 */
public final class JsonException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /**
   * @param message dockerd's error message
   */
  public JsonException(String message) {
    super(message);
  }
}
