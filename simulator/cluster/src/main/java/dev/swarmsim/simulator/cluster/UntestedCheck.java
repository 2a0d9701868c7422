package dev.swarmsim.simulator.cluster;

import dev.swarmsim.simulator.run.CheckResult;

/**
 * A check that has neither held nor failed, because its run gave it nothing to test. Another run
 * may test it.
 *
 * @param check undecided, with the reason as its detail
 * @param allowed whether the run may pass in spite of it
 */
public record UntestedCheck(CheckResult check, Gap gap, boolean allowed) {
  /** Begins a message about such a check. */
  public static final String PREFIX = "not checked: ";

  /** What the run has lacked. */
  public enum Gap {
    /** The workload, port or state of its condition. */
    SUBJECT,
    /** Its step, its span, or an output. */
    OCCASION,
    /** Time: it has held so far. */
    TIME
  }
}
