package dev.swarmsim.simulator.world.manager;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.Snapshot;
import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.ClusterSpec;
import dev.swarmsim.scheduler.model.StoreSnapshot;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.Store;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.simulator.world.node.TransactionCache;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A manager's copy of the swarm's objects: what its log has made of them, and its snapshots. */
final class Replica {
  private final TransactionCache transactions;
  private final long usualInterval;
  private final Consumer<Cluster> clusterKnown;
  private Store store = new Store();
  private long snapshotIndex;
  private long snapshotInterval;

  /**
   * An empty one.
   *
   * @param snapshotIndex up to which entry a snapshot holds all there is; it is restored first
   * @param usualInterval so many entries make a snapshot due, if the cluster does not say
   * @param clusterKnown told of each change of the cluster object
   */
  Replica(
      TransactionCache transactions,
      long snapshotIndex,
      long usualInterval,
      Consumer<Cluster> clusterKnown) {
    this.transactions = transactions;
    this.snapshotIndex = snapshotIndex;
    this.usualInterval = usualInterval;
    this.snapshotInterval = usualInterval;
    this.clusterKnown = clusterKnown;
  }

  Store store() {
    return store;
  }

  /** Whether a node of the swarm was last heard at that address. */
  boolean knowsNodeAt(String address) {
    return store.all(ObjectKind.NODE).stream()
        .anyMatch(node -> node.getStatus().getAddress().equals(address));
  }

  /** Applies a transaction; says what changed. */
  List<StoreEvent<?>> apply(ByteString entry) {
    List<StoreEvent<?>> events = store.apply(transactions.of(entry));
    for (StoreEvent<?> event : events) {
      if (event.kind() == ObjectKind.CLUSTER) {
        learnCluster();
        break;
      }
    }
    return events;
  }

  /** Begins anew with what a snapshot holds. */
  void restore(Snapshot snapshot) {
    try {
      store = Store.restore(StoreSnapshot.parseFrom(snapshot.data()));
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("a snapshot is no store", e);
    }
    snapshotIndex = snapshot.last().index();
    learnCluster();
  }

  /** A snapshot, if there are enough entries behind the last one. */
  Optional<Input.SnapshotTaken> snapshotDue(long appliedIndex) {
    if (appliedIndex - snapshotIndex < snapshotInterval) {
      return Optional.empty();
    }
    snapshotIndex = appliedIndex;
    return Optional.of(new Input.SnapshotTaken(appliedIndex, store.save().toByteString()));
  }

  private void learnCluster() {
    Optional<Cluster> cluster = store.cluster();
    // The cluster's own number of entries, if it was given one.
    snapshotInterval =
        cluster
            .map(Cluster::getSpec)
            .filter(ClusterSpec::hasSnapshotInterval)
            .map(ClusterSpec::getSnapshotInterval)
            .orElse(usualInterval);
    cluster.ifPresent(clusterKnown);
  }
}
