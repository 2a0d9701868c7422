package dev.swarmsim.scheduler.placement;

/** Signals a malformed placement constraint. The message is SwarmKit's. */
public final class ConstraintException extends Exception {
  private static final long serialVersionUID = 1L;

  public ConstraintException(String message) {
    super(message);
  }
}
