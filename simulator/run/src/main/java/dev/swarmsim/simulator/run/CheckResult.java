package dev.swarmsim.simulator.run;

import java.util.Optional;

/**
 * Result of one check of a scenario.
 *
 * @param name the check as written in the scenario: {@code always one-leader-per-term}
 * @param outcome how it ended
 * @param timeNanos when it was decided, in virtual nanoseconds
 * @param detail what was observed; may be empty
 * @param line the line in the scenario file, from 1; 0 if the check is not written there
 */
public record CheckResult(
    String name, Outcome outcome, Optional<Long> timeNanos, String detail, int line) {

  /** Possible outcomes of a check. */
  public enum Outcome {
    /** The check passed. */
    HELD,
    /** The check failed. */
    BROKEN,
    /** The run has not tested it, a fact could not be known, or a search exhausted its budget. */
    UNDECIDED
  }
}
