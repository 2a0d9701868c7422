package dev.swarmsim.scheduler.control;

import dev.swarmsim.scheduler.model.ControlError;
import dev.swarmsim.scheduler.store.StoreException;

/** Rejection of a request, with the error code and message for the client. No stack trace. */
final class ControlException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final ControlError error;

  ControlException(ControlError.Code code, String message) {
    this(ControlError.newBuilder().setCode(code).setMessage(message).build());
  }

  private ControlException(ControlError error) {
    super(error.getMessage(), null, true, false);
    this.error = error;
  }

  static ControlException notSimulated(String message) {
    return new ControlException(invalid(message).error.toBuilder().setNotSimulated(true).build());
  }

  static ControlException invalid(String message) {
    return new ControlException(ControlError.Code.INVALID_ARGUMENT, message);
  }

  static ControlException precondition(String message) {
    return new ControlException(ControlError.Code.FAILED_PRECONDITION, message);
  }

  static ControlException notFound(String message) {
    return new ControlException(ControlError.Code.NOT_FOUND, message);
  }

  /** Converts a store error to a client error with the same message. */
  static ControlException of(StoreException rejection) {
    var code =
        switch (rejection.reason()) {
          case EXISTS, NAME_CONFLICT -> ControlError.Code.ALREADY_EXISTS;
          case NOT_FOUND -> ControlError.Code.NOT_FOUND;
          // Docker sets no gRPC status for this error, so clients see it as unknown.
          case OUT_OF_SEQUENCE -> ControlError.Code.UNKNOWN;
        };
    return new ControlException(code, rejection.getMessage());
  }

  ControlError toError() {
    return error;
  }
}
