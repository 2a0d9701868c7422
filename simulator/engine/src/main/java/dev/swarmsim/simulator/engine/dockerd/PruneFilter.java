package dev.swarmsim.simulator.engine.dockerd;

import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.engine.EngineException;
import java.util.List;
import java.util.Map;

/** Selects what a prune may remove, by labels and age (moby, daemon/prune.go). */
final class PruneFilter {
  private final Filters filters;
  private final long untilNanos;

  /**
   * Validates the filters of a prune.
   *
   * @param keys the keys that this kind of object can be pruned by
   */
  PruneFilter(Filters filters, VirtualClock clock, String... keys) {
    filters.allowKeys(keys);
    List<String> until = filters.get("until");
    if (until.size() > 1) {
      throw DaemonErrors.unclassified("more than one until filter specified");
    }
    this.filters = filters;
    this.untilNanos = until.isEmpty() ? Long.MAX_VALUE : parseUntil(until.getFirst(), clock);
  }

  private static long parseUntil(String text, VirtualClock clock) {
    try {
      return Timestamps.nanos(text, clock.nowNanos());
    } catch (EngineException malformed) {
      throw DaemonErrors.unclassified(malformed.getMessage());
    }
  }

  boolean matches(Map<String, String> labels, long createdAtNanos) {
    return createdAtNanos <= untilNanos
        && filters.matchesLabels("label", labels)
        && !(filters.has("label!") && filters.matchesLabels("label!", labels));
  }
}
