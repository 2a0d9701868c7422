package dev.swarmsim.simulator.cluster.meter;

import dev.swarmsim.simulator.cluster.SimCluster;
import dev.swarmsim.simulator.machine.Infrastructure;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Tells the first start of a cluster, a workload or a port, which is no outage, from its later
 * life. Ask it only in a listener of the {@link OutageMeter}, which then runs again when a start
 * has taken too long.
 */
public final class FirstStarts {
  /** The most that is left out as a start. */
  static final long MAX_NANOS = TimeUnit.MINUTES.toNanos(1);

  private record Start(double had, long untilNanos) {}

  private final Infrastructure infrastructure;
  private final Map<String, Start> starts = new TreeMap<>();

  public FirstStarts(SimCluster cluster) {
    this.infrastructure = cluster.infrastructure();
  }

  /** Returns whether a subject has ever been whole, has lost some of what it had, or is late. */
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
