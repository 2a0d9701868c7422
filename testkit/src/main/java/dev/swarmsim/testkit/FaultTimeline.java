package dev.swarmsim.testkit;

import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Faults that each have their own start time, and so may overlap. Immutable.
 *
 * <p>{@link Timelines} generates them for a property, also with commands. A plain {@code @ForAll
 * FaultTimeline} gets the shorter faults of {@link SwarmArbitraries#timelines()}. On failure it
 * shrinks to fewer, earlier and shorter faults.
 */
public final class FaultTimeline {
  /** Longer than a swarm takes to start an election after the last fault. */
  private static final long LAST_MOMENT_NANOS = Duration.ofSeconds(30).toNanos();

  private final List<TimelineEntry> entries;
  private final Optional<ClusterLayout> cluster;

  /** Not part of the value: jqwik passes nothing else from a failed try to the shrinking thread. */
  private volatile List<TimelineEntry> blamed = List.of();

  FaultTimeline(List<TimelineEntry> entries) {
    this(entries, Optional.empty());
  }

  FaultTimeline(List<TimelineEntry> entries, Optional<ClusterLayout> cluster) {
    Comparator<TimelineEntry> waitingLast =
        Comparator.comparing(entry -> entry.moment().isPresent());
    this.entries =
        entries.stream().sorted(waitingLast.thenComparingLong(TimelineEntry::startNanos)).toList();
    this.cluster = cluster;
  }

  /**
   * Returns a timeline of one fault.
   *
   * @param start virtual time from the start of the timeline; 0 or more
   * @param length its duration in virtual time
   */
  public static FaultTimeline of(Duration start, Action fault, Duration length) {
    return new FaultTimeline(List.of(TimelineEntry.of(start, fault, length)));
  }

  /** Returns a copy with one more fault; see {@link #of}. */
  public FaultTimeline and(Duration start, Action fault, Duration length) {
    var more = new ArrayList<>(entries);
    more.add(TimelineEntry.of(start, fault, length));
    return new FaultTimeline(more, cluster);
  }

  /**
   * Returns the time from its start until all faults have ended, however late their moments come.
   */
  public Duration length() {
    return Duration.ofNanos(
        entries.stream()
            .mapToLong(
                entry -> entry.endNanos() + (entry.moment().isPresent() ? lastMomentNanos() : 0))
            .max()
            .orElse(0));
  }

  /** Returns until when faults wait for their moments. */
  long lastMomentNanos() {
    return LAST_MOMENT_NANOS
        + entries.stream()
            .filter(entry -> entry.moment().isEmpty())
            .mapToLong(TimelineEntry::endNanos)
            .max()
            .orElse(0);
  }

  /** Returns the cluster that it was drawn for; empty if it suits any. */
  Optional<ClusterLayout> cluster() {
    return cluster;
  }

  List<TimelineEntry> entries() {
    return entries;
  }

  /** Notes the entries that a failure under this timeline needs. */
  void blame(List<TimelineEntry> needed) {
    blamed = needed;
  }

  /** Returns those entries; none if they are not known. */
  List<TimelineEntry> blamed() {
    return blamed;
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
        : entries.stream().map(TimelineEntry::toString).collect(Collectors.joining("; "));
  }
}
