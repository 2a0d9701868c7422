package dev.swarmsim.scheduler.store;

/** Signals that the store rejected a write. This is frequent, so it has no stack trace. */
public final class StoreException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Cause of the rejection. */
  public enum Reason {
    /** The id is taken. */
    EXISTS,
    /** The name is taken. */
    NAME_CONFLICT,
    /** There is no such object. */
    NOT_FOUND,
    /** The object was changed since it was read. */
    OUT_OF_SEQUENCE
  }

  private final Reason reason;

  public StoreException(Reason reason, String message) {
    super(message, null, true, false);
    this.reason = reason;
  }

  /** Returns the cause of the rejection. */
  public Reason reason() {
    return reason;
  }
}
