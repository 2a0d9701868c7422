package dev.swarmsim.simulator.scenario;

import java.util.Optional;

/**
 * A timed action of a scenario.
 *
 * @param id the name under which expectations and heals refer to it
 * @param atNanos when, in virtual nanoseconds from the start
 * @param action what happens
 * @param forNanos the fault's duration in virtual nanoseconds; only for actions that {@linkplain
 *     Action#endsByItself() accept one}
 * @param line its line in the file, from 1
 * @param mayFail whether its target may match no node, or its command may fail
 * @param when the condition it waits for after {@code atNanos}; empty to run at that time
 * @param mayBeUntested whether a run passes although this step has not run, or has had no effect
 */
public record Step(
    Optional<String> id,
    long atNanos,
    Action action,
    Optional<Long> forNanos,
    int line,
    boolean mayFail,
    Optional<Trigger> when,
    boolean mayBeUntested) {
  /** Creates a step without a trigger. */
  public Step(
      Optional<String> id,
      long atNanos,
      Action action,
      Optional<Long> forNanos,
      int line,
      boolean mayFail) {
    this(id, atNanos, action, forNanos, line, mayFail, Optional.empty(), false);
  }

  /** Creates a step that must not fail. */
  public Step(Optional<String> id, long atNanos, Action action, Optional<Long> forNanos, int line) {
    this(id, atNanos, action, forNanos, line, false);
  }

  public Step {
    if (forNanos.isPresent() && !action.endsByItself()) {
      throw new IllegalArgumentException("\"" + action + "\" cannot have a duration");
    }
  }

  /** Returns a copy with another action, for example with resolved targets. */
  public Step doing(Action other) {
    return new Step(id, atNanos, other, forNanos, line, mayFail, when, mayBeUntested);
  }

  /** Returns the same step at another time, in virtual nanoseconds from the start. */
  public Step at(long otherNanos) {
    return new Step(id, otherNanos, action, forNanos, line, mayFail, when, mayBeUntested);
  }

  /** Returns the step's time plus its duration, in virtual nanoseconds from the start. */
  public long endNanos() {
    return atNanos + (action instanceof Action.Skip(var nanos) ? nanos : forNanos.orElse(0L));
  }
}
