package dev.swarmsim.simulator.scenario;

/**
 * The outcome that counts as success for a scenario.
 *
 * <p>Later releases add cases, so a switch needs a default.
 */
public sealed interface ExpectedVerdict {
  /** The name of the history check in {@link Breaks}. */
  String HISTORY = "history";

  /** The name of the liveness check in {@link Breaks}. */
  String LIVENESS = "liveness";

  /** Everything expected holds. */
  record Holds() implements ExpectedVerdict {}

  /**
   * Exactly this check breaks: a lesson, or a planted bug that must be caught.
   *
   * @param check its name
   */
  record Breaks(String check) implements ExpectedVerdict {}

  /**
   * A failure with this signature, regardless of later failures. Documents a known bug until it is
   * fixed.
   *
   * @param signature the failure, with machines, times and numbers masked
   */
  record Fails(String signature) implements ExpectedVerdict {}
}
