package dev.swarmsim.simulator.dockerd;

import dev.swarmsim.simulator.time.VirtualClock;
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
      throw DaemonErrors.invalid("more than one until filter specified");
    }
    this.filters = filters;
    this.untilNanos =
        until.isEmpty() ? Long.MAX_VALUE : Timestamps.nanos(until.getFirst(), clock.nowNanos());
  }

  boolean matches(Map<String, String> labels, long createdAtNanos) {
    return createdAtNanos <= untilNanos
        && filters.matchesLabels("label", labels)
        && !(filters.has("label!") && filters.matchesLabels("label!", labels));
  }
}
