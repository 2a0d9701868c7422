package dev.swarmsim.testkit;

import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.testkit.raft.TimedFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A sequence of non-overlapping faults. A property declares it as {@code @ForAll FaultSchedule}; on
 * failure it shrinks to fewer and shorter faults. Those of a {@link FaultTimeline} may overlap.
 *
 * @param faults the faults, in order
 */
public record FaultSchedule(List<Fault> faults) {
  public FaultSchedule {
    faults = List.copyOf(faults);
  }

  /** Returns the total duration, including pauses. */
  public Duration length() {
    return faults.stream()
        .map(fault -> fault.pause().plus(fault.length()))
        .reduce(Duration.ZERO, Duration::plus);
  }

  /** Returns the same faults, each with its start time. */
  public FaultTimeline toTimeline() {
    var entries = new ArrayList<TimelineEntry>();
    Duration end = Duration.ZERO;
    for (Fault fault : faults) {
      Duration start = end.plus(fault.pause());
      entries.add(TimelineEntry.of(start, fault.action(), fault.length()));
      end = start.plus(fault.length());
    }
    return new FaultTimeline(entries);
  }

  @Override
  public String toString() {
    return faults.isEmpty()
        ? "no fault"
        : faults.stream().map(Fault::toString).collect(Collectors.joining("; then "));
  }

  /**
   * One fault of a schedule.
   *
   * @param pause virtual time to wait before it
   * @param action the fault to inject
   * @param length its duration in virtual time
   */
  public record Fault(Duration pause, Action action, Duration length) implements TimedFault {

    Step step(String id, long atNanos) {
      return new Step(
          Optional.of(id),
          atNanos,
          action,
          action.endsByItself() ? Optional.of(length.toNanos()) : Optional.empty(),
          0);
    }

    @Override
    public String toString() {
      return "after %s %s for %s"
          .formatted(Durations.format(pause.toNanos()), action, Durations.format(length.toNanos()));
    }
  }
}
