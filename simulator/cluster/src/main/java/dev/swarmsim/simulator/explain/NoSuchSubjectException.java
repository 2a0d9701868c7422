package dev.swarmsim.simulator.explain;

/** Thrown when the subject of an explanation never existed. */
@SuppressWarnings("deprecation")
public final class NoSuchSubjectException
    extends dev.swarmsim.simulator.why.UnknownSubjectException {
  private static final long serialVersionUID = 1L;

  public NoSuchSubjectException(String message) {
    super(message);
  }
}
