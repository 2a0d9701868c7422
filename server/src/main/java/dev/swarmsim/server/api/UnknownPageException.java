package dev.swarmsim.server.api;

/** Thrown when no route matches the method and path. */
final class UnknownPageException extends ApiException {
  private static final long serialVersionUID = 1L;

  UnknownPageException() {
    super(404, "page not found");
  }
}
