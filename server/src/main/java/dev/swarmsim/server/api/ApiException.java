package dev.swarmsim.server.api;

/** Thrown when a request is rejected before it reaches the Engine. */
class ApiException extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private final int status;

  /**
   * @param status the HTTP status, 400 to 599
   */
  ApiException(int status, String message) {
    super(message);
    this.status = status;
  }

  int status() {
    return status;
  }
}
