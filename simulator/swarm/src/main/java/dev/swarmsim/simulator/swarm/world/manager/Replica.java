package dev.swarmsim.simulator.swarm.world.manager;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.Snapshot;
import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.ClusterSpec;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.Store;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.simulator.swarm.world.node.SnapshotCache;
import dev.swarmsim.simulator.swarm.world.node.TransactionCache;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A manager's copy of the store. Applies log entries, and takes and restores snapshots. */
final class Replica {
  private final TransactionCache transactions;
  private final SnapshotCache snapshots;
  private final long defaultInterval;
  private final Consumer<Cluster> clusterChanged;
  private Store store = new Store();
  private long snapshotIndex;
  private long snapshotInterval;

  /**
   * Creates an empty replica.
   *
   * @param snapshotIndex the last index of the snapshot that will be restored first
   * @param defaultInterval entries between snapshots, unless the cluster spec sets a number
   * @param clusterChanged called on each change of the cluster object
   */
  Replica(
      TransactionCache transactions,
      SnapshotCache snapshots,
      long snapshotIndex,
      long defaultInterval,
      Consumer<Cluster> clusterChanged) {
    this.transactions = transactions;
    this.snapshots = snapshots;
    this.snapshotIndex = snapshotIndex;
    this.defaultInterval = defaultInterval;
    this.snapshotInterval = defaultInterval;
    this.clusterChanged = clusterChanged;
  }

  Store store() {
    return store;
  }

  /** Applies a transaction and returns the changes. */
  List<StoreEvent<?>> apply(long index, ByteString entry) {
    List<StoreEvent<?>> events = store.apply(transactions.of(index, entry));
    for (int i = 0; i < events.size(); i++) {
      if (events.get(i).kind() == ObjectKind.CLUSTER) {
        learnCluster();
        break;
      }
    }
    return events;
  }

  /** Replaces the store with the contents of a snapshot. */
  void restore(Snapshot snapshot) {
    store = Store.restore(snapshots.decode(snapshot.data()));
    snapshotIndex = snapshot.last().index();
    learnCluster();
  }

  /** Takes a snapshot if enough entries have been applied since the last one. */
  Optional<Input.SnapshotTaken> snapshotDue(long appliedIndex) {
    if (appliedIndex - snapshotIndex < snapshotInterval) {
      return Optional.empty();
    }
    snapshotIndex = appliedIndex;
    return Optional.of(new Input.SnapshotTaken(appliedIndex, snapshots.encode(store.save())));
  }

  private void learnCluster() {
    Optional<Cluster> cluster = store.cluster();
    // The cluster spec overrides the default.
    snapshotInterval =
        cluster
            .map(Cluster::getSpec)
            .filter(ClusterSpec::hasSnapshotInterval)
            .map(ClusterSpec::getSnapshotInterval)
            .orElse(defaultInterval);
    cluster.ifPresent(clusterChanged);
  }
}
