package dev.swarmsim.raft.kv;

/** Thrown when no member accepted a request in time. The request had no effect. */
public final class UnavailableException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  UnavailableException(String message) {
    super(message);
  }
}
