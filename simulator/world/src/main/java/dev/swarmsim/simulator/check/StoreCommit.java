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
    StoreView store) {}
