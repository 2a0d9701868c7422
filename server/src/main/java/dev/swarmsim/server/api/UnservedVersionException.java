package dev.swarmsim.server.api;

/** Thrown when the client requests an unsupported API version. */
final class UnservedVersionException extends ApiException {
  private static final long serialVersionUID = 1L;

  UnservedVersionException(String message) {
    super(400, message);
  }
}
