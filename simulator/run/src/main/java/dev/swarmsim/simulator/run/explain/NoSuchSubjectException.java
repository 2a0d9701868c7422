package dev.swarmsim.simulator.run.explain;

/** Thrown when the subject of an explanation never existed. */
public final class NoSuchSubjectException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public NoSuchSubjectException(String message) {
    super(message);
  }
}
