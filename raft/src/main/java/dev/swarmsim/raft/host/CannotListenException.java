package dev.swarmsim.raft.host;

/** Thrown when a member fails to start because it cannot listen on its address. */
public final class CannotListenException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  CannotListenException(String address, Throwable cause) {
    super(
        "cannot listen on %s: %s; is another process using it?"
            .formatted(address, cause.getMessage()),
        cause);
  }
}
