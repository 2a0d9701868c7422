package dev.swarmsim.testkit;

import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ActionTargets;
import dev.swarmsim.simulator.scenario.ContainerFault;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.scenario.commandline.Passwords;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A fault or command of a {@link FaultTimeline}.
 *
 * @param startNanos counted from the start of the timeline, or from the moment if there is one
 * @param moment the {@linkplain Situations situation} that it waits for
 * @param origin empty unless {@link Timelines} has drawn it
 */
record TimelineEntry(
    long startNanos,
    Action action,
    long lengthNanos,
    Optional<Moment> moment,
    Optional<Origin> origin) {
  /** Stands for the manager whose election is the entry's moment. No node has such a name. */
  static final Target CANDIDATE = new Target.Node("the candidate");

  /** Stands for one of the workloads that run when the fault begins. */
  static final String WORKLOAD = "a workload";

  /** An occurrence of a situation, counted from 1. */
  record Moment(String situation, int nth) {
    @Override
    public String toString() {
      return "\"" + situation + "\"" + (nth == 1 ? "" : " #" + nth);
    }
  }

  /**
   * Where a drawn entry comes from. Shrinking does not change it.
   *
   * @param id seeds its random targets, so that they stay the same when other entries are removed
   * @param requests the user's own settings that it is drawn from, such as {@code the target "w1"}
   * @param number its number among the test's commands, from 1; 0 for a fault
   */
  record Origin(String id, Role role, List<String> requests, int number) {}

  enum Role {
    FAULT,
    /** A fault that the user has written as a step, so shrinking keeps its values. */
    WRITTEN_FAULT,
    /** A written fault that also states its length, which shrinking keeps too. */
    WRITTEN_LENGTH,
    COMMAND,
    /** A command with {@code may-fail: true}: the property passes even if it succeeds in no try. */
    OPTIONAL_COMMAND
  }

  /** Returns a fault with a fixed start. */
  static TimelineEntry of(Duration start, Action fault, Duration length) {
    if (!(fault instanceof Fault)) {
      throw new IllegalArgumentException("\"" + fault + "\" is not a fault");
    }
    if (start.isNegative() || length.isNegative() || (length.isZero() && fault.endsByItself())) {
      throw new IllegalArgumentException(
          "\"%s\" needs a start of 0 or more and a positive length, but got %s and %s"
              .formatted(fault, start, length));
    }
    return new TimelineEntry(
        start.toNanos(), fault, length.toNanos(), Optional.empty(), Optional.empty());
  }

  boolean is(Role role) {
    return origin.isPresent() && origin.get().role() == role;
  }

  boolean isCommand() {
    return is(Role.COMMAND) || is(Role.OPTIONAL_COMMAND);
  }

  long endNanos() {
    return startNanos + lengthNanos;
  }

  TimelineEntry at(long nanos) {
    return new TimelineEntry(nanos, action, lengthNanos, moment, origin);
  }

  TimelineEntry lasting(long nanos) {
    return new TimelineEntry(startNanos, action, nanos, moment, origin);
  }

  TimelineEntry doing(Action other) {
    return new TimelineEntry(startNanos, other, lengthNanos, moment, origin);
  }

  TimelineEntry waitingFor(Optional<Moment> other) {
    return new TimelineEntry(startNanos, action, lengthNanos, other, origin);
  }

  /** Returns a copy in which a fault of containers hits another workload. */
  TimelineEntry onWorkload(String name) {
    return doing(
        switch (action) {
          case ContainerFault.Die die -> new ContainerFault.Die(List.of(name), die.code());
          case ContainerFault.Hang hang -> new ContainerFault.Hang(List.of(name));
          case ContainerFault.Unhealthy unhealthy -> new ContainerFault.Unhealthy(List.of(name));
          default -> action;
        });
  }

  boolean hitsAnyWorkload() {
    return is(Role.FAULT) && action instanceof ContainerFault && ActionTargets.of(action).isEmpty();
  }

  /** Returns its step, whose start counts from a time. A command may fail. */
  Step step(String id, long fromNanos) {
    Optional<Long> length = action.endsByItself() ? Optional.of(lengthNanos) : Optional.empty();
    return new Step(
        Optional.of(id),
        fromNanos + startNanos,
        action,
        length,
        0,
        action instanceof Action.Command);
  }

  @Override
  public String toString() {
    String start = Durations.format(startNanos);
    return moment.map(awaited -> start + " after " + awaited).orElse("at " + start)
        + (action instanceof Action.Command command ? " on " + command.on() + " " : " ")
        + Passwords.hide(action.toString())
        + (lengthNanos == 0 ? "" : " for " + Durations.format(lengthNanos));
  }
}
