package dev.swarmsim.simulator.scenario;

import dev.swarmsim.simulator.scenario.yaml.output.FlowMap;

/**
 * The {@code liveness:} section: a core of machines that can make progress is healed and must
 * recover, while the rest keep their faults. {@code toString} returns the scenario syntax.
 *
 * @param healNanos when, in virtual nanoseconds from the start
 * @param core which managers are healed
 * @param withinNanos how long the core may take to converge, in virtual nanoseconds
 * @param mayBeUntested whether a run passes without having tested it
 * @param line its line in the file, from 1
 */
public record LivenessPlan(
    long healNanos, Core core, long withinNanos, boolean mayBeUntested, int line) {
  /** Which managers are healed; workers are healed in any case. */
  public enum Core {
    /** A random quorum of the managers that still have their disks. */
    RANDOM_MAJORITY("random-majority"),
    /** All of them. */
    ALL("all");

    private final String word;

    Core(String word) {
      this.word = word;
    }

    @Override
    public String toString() {
      return word;
    }
  }

  /** Returns the deadline for recovery, in virtual nanoseconds from the start. */
  public long endNanos() {
    return healNanos + withinNanos;
  }

  @Override
  public String toString() {
    return new FlowMap()
        .duration("heal", healNanos)
        .unless(core == Core.RANDOM_MAJORITY, "core", core.toString())
        .duration("converge-within", withinNanos)
        .unless(!mayBeUntested, Expectations.MAY_BE_UNTESTED, "true")
        .toString();
  }
}
