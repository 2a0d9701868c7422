package dev.swarmsim.simulator.why;

/**
 * Superclass of the exception for an unknown subject, so that programs still catch it.
 *
 * @deprecated catch {@link dev.swarmsim.simulator.explain.NoSuchSubjectException}
 */
@Deprecated
public class UnknownSubjectException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  protected UnknownSubjectException(String message) {
    super(message);
  }
}
