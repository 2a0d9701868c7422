package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.machine.check.CheckFailure;
import java.util.Locale;

/** Thrown when an invariant is violated on a {@link WorldStage}. */
public final class BrokenInvariantException extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private static final double NANOS = 1e9;

  private final transient CheckFailure violation;

  public BrokenInvariantException(CheckFailure violation) {
    super(
        String.format(
            Locale.ROOT,
            "%s is broken at %.3f s: %s",
            violation.check(),
            violation.timeNanos() / NANOS,
            violation.text()));
    this.violation = violation;
  }

  /** Returns the violation. */
  public CheckFailure violation() {
    return violation;
  }
}
