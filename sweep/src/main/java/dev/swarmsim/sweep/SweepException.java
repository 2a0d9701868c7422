package dev.swarmsim.sweep;

/** A scenario or a program that cannot be swept. The message is for the user. */
public final class SweepException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public SweepException(String message) {
    super(message);
  }
}
