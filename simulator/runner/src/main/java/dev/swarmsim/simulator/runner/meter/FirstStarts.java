package dev.swarmsim.simulator.runner.meter;

import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Tracks whether a cluster, a workload or a port has finished its first start, which does not count
 * as an outage. Call it only from a listener of the {@link OutageMeter}: the meter runs that
 * listener again when a start times out.
 */
public final class FirstStarts {
  /** The time after which an unfinished first start counts as an outage. */
  static final long MAX_NANOS = TimeUnit.MINUTES.toNanos(1);

  private record Start(double had, long untilNanos) {}

  private final Infrastructure infrastructure;
  private final Map<String, Start> starts = new TreeMap<>();

  public FirstStarts(SimCluster cluster) {
    this.infrastructure = cluster.infrastructure();
  }

  /**
   * Returns whether the first start of a subject is over: the subject has been {@code whole} once,
   * its amount {@code has} (such as its ready replicas) has fallen, or the start has timed out.
   */
  public boolean hasStarted(String subject, double has, boolean whole) {
    Start start = starts.getOrDefault(subject, new Start(0, infrastructure.nowNanos() + MAX_NANOS));
    long untilNanos = whole || has < start.had ? 0 : start.untilNanos;
    starts.put(subject, new Start(has, untilNanos));
    return infrastructure.changes().hasCome(untilNanos);
  }

  /** Forgets all other subjects, and returns them. */
  public List<String> retain(Set<String> subjects) {
    List<String> gone = starts.keySet().stream().filter(one -> !subjects.contains(one)).toList();
    gone.forEach(starts::remove);
    return gone;
  }
}
