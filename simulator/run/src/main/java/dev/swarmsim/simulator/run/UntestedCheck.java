package dev.swarmsim.simulator.run;

/**
 * A check that has neither passed nor failed, because its run gave it nothing to test. Another run
 * may test it.
 *
 * @param check undecided, with the reason as its detail
 * @param allowed whether the run may pass although this check is untested
 */
public record UntestedCheck(CheckResult check, Gap gap, boolean allowed) {
  /** Begins a message about such a check. */
  public static final String PREFIX = "not checked: ";

  /** Why the check could not be tested. */
  public enum Gap {
    /** The workload, port or node state in its condition never existed. */
    SUBJECT,
    /** The run lacked the step, the time span or the output that the check is about. */
    OCCASION,
    /** The check has held so far, but the run was too short to decide it. */
    TIME
  }
}
