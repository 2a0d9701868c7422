package dev.swarmsim.scheduler.leader;

/** Signals that Raft rejected an entry, for example as too large. The message is Raft's. */
public final class EntryRefusedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public EntryRefusedException(String message) {
    super(message);
  }
}
