package dev.swarmsim.simulator.advice.rehearsal;

/** A question that cannot be asked of this swarm; the message is for the user. */
public final class RehearsalException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public RehearsalException(String message) {
    super(message);
  }
}
