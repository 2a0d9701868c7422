package dev.swarmsim.simulator.kube.plane;

import dev.swarmsim.simulator.kube.wire.StorePosition;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One sequence of committed changes, with its own instances of the checks. A cluster has one until
 * etcd is restored, forced to a new cluster, or started without data.
 *
 * @param number from 1, in the order in which they began
 * @param origin what began it, such as {@code the restore of a.db}
 * @param parent the history from which its first objects come, if any
 * @param forkRevision the last revision that it shares with the parent
 */
public record StoreHistory(
    int number,
    String origin,
    Optional<StoreHistory> parent,
    long forkRevision,
    CommittedObjects committed,
    List<PlaneListener> checks) {

  /** Returns whether all that a client knows at a position is true in this history. */
  public boolean includes(StorePosition position) {
    return position.history() == number
        || position.equals(StorePosition.NONE)
        || (position.revision() <= forkRevision
            && parent.filter(earlier -> earlier.includes(position)).isPresent());
  }

  /** Returns whether it comes from an etcd that was started without the cluster's data. */
  public boolean beganEmpty() {
    return parent.map(StoreHistory::beganEmpty).orElse(number > 1);
  }

  /** Passes an event to its checks. */
  public void check(Consumer<PlaneListener> event) {
    for (int i = 0; i < checks.size(); i++) {
      event.accept(checks.get(i));
    }
  }
}
