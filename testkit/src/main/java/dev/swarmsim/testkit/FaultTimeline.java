package dev.swarmsim.testkit;

import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.text.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Faults that each have their own start time, and so may overlap. Immutable.
 *
 * <p>A property declares it as {@code @ForAll FaultTimeline}, and gets {@link
 * SwarmArbitraries#timelines()}. On failure it shrinks to fewer, earlier and shorter faults.
 */
public final class FaultTimeline {
  private final List<Entry> entries;

  record Entry(Duration start, Action fault, Duration length) {
    Entry {
      if (!(fault instanceof Fault)) {
        throw new IllegalArgumentException("\"" + fault + "\" is not a fault");
      }
      if (start.isNegative() || length.isNegative() || (length.isZero() && fault.endsByItself())) {
        throw new IllegalArgumentException(
            "\"%s\" needs a start of 0 or more and a positive length, but got %s and %s"
                .formatted(fault, start, length));
      }
    }

    Step step(String id, long originNanos) {
      return new FaultSchedule.Fault(start, fault, length).step(id, originNanos + start.toNanos());
    }

    @Override
    public String toString() {
      return "at %s %s for %s"
          .formatted(Durations.format(start.toNanos()), fault, Durations.format(length.toNanos()));
    }
  }

  FaultTimeline(List<Entry> entries) {
    this.entries = entries.stream().sorted(Comparator.comparing(Entry::start)).toList();
  }

  /**
   * Returns a timeline of one fault.
   *
   * @param start virtual time from the start of the timeline; 0 or more
   * @param length its duration in virtual time
   */
  public static FaultTimeline of(Duration start, Action fault, Duration length) {
    return new FaultTimeline(List.of(new Entry(start, fault, length)));
  }

  /** Returns a copy with one more fault; see {@link #of}. */
  public FaultTimeline and(Duration start, Action fault, Duration length) {
    var more = new ArrayList<>(entries);
    more.add(new Entry(start, fault, length));
    return new FaultTimeline(more);
  }

  /** Returns the time from its start until all faults have ended. */
  public Duration length() {
    return entries.stream()
        .map(entry -> entry.start().plus(entry.length()))
        .max(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }

  List<Entry> entries() {
    return entries;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof FaultTimeline timeline && entries.equals(timeline.entries);
  }

  @Override
  public int hashCode() {
    return entries.hashCode();
  }

  @Override
  public String toString() {
    return entries.isEmpty()
        ? "no fault"
        : entries.stream().map(Entry::toString).collect(Collectors.joining("; "));
  }
}
