package dev.swarmsim.server.classroom;

import dev.swarmsim.server.http.HttpResponse;

/** A rejected request, with its HTTP status and a message for the page. */
final class ClassroomException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int status;

  ClassroomException(int status, String message) {
    super(message, null, false, false);
    this.status = status;
  }

  HttpResponse response() {
    return HttpResponse.text(status, getMessage() + "\n");
  }
}
