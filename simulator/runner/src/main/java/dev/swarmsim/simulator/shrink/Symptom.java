package dev.swarmsim.simulator.shrink;

import dev.swarmsim.simulator.run.Failure;

/**
 * The identity of a failure: its check and message, with machines, times and numbers masked.
 *
 * @param signature see {@link Failure#signature()}
 */
public record Symptom(String signature) {
  /** Returns the symptom of a failure. */
  public static Symptom of(Failure failure) {
    return new Symptom(failure.signature());
  }

  /** Returns whether a run reproduces this symptom. */
  public boolean shownBy(Trial.Result ran) {
    return ran.failure().filter(failure -> failure.signature().equals(signature)).isPresent();
  }
}
