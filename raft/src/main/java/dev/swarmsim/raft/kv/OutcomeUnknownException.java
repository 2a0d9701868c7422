package dev.swarmsim.raft.kv;

/** Thrown when a write got no response: it may have been applied, or be applied later, or never. */
public final class OutcomeUnknownException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  OutcomeUnknownException(String message) {
    super(message);
  }
}
