package dev.swarmsim.scheduler.leader;

/** Signals that Raft rejected an entry, for example as too large. The message is Raft's. */
public final class EntryRejectedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public EntryRejectedException(String message) {
    super(message);
  }
}
