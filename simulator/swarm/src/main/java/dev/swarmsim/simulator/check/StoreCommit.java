package dev.swarmsim.simulator.check;

import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.scheduler.store.StoreView;
import java.util.List;

/**
 * A committed store transaction.
 *
 * @param timeNanos when the first manager applied it
 * @param node that manager's host name; it may be a follower
 * @param index its log index
 * @param term the term in which it was proposed
 * @param events its changes
 * @param store that manager's store after the transaction
 */
public record StoreCommit(
    long timeNanos,
    String node,
    long index,
    long term,
    List<StoreEvent<?>> events,
    StoreView store) {
  /**
   * Returns the commit that gives observers the objects of an imported swarm. It has no log entry.
   */
  public static StoreCommit imported(
      long timeNanos, String node, List<StoreEvent<?>> events, StoreView store) {
    return new StoreCommit(timeNanos, node, 0, 0, events, store);
  }

  /** Returns whether the objects existed before the run. */
  public boolean isImport() {
    return index == 0;
  }
}
