package dev.swarmsim.scheduler.store;

import dev.swarmsim.scheduler.model.StoreActions;
import dev.swarmsim.scheduler.model.StoreSnapshot;
import dev.swarmsim.scheduler.model.Task;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One manager's replica of the swarm's committed objects. A write takes two steps, as in SwarmKit's
 * memory store: {@link #transact} computes the changes, and {@link #apply} applies them once Raft
 * has committed them. Managers that applied the same entries hold equal stores.
 */
public final class Store implements StoreView {
  private final StoreTables tables = new StoreTables();

  /** Creates an empty store. */
  public Store() {}

  /** Restores a store from a snapshot made by {@link #save}. */
  public static Store restore(StoreSnapshot snapshot) {
    var store = new Store();
    snapshot.getNodesList().forEach(node -> store.tables.put(ObjectKind.NODE, node));
    snapshot.getServicesList().forEach(service -> store.tables.put(ObjectKind.SERVICE, service));
    snapshot.getTasksList().forEach(task -> store.tables.put(ObjectKind.TASK, task));
    snapshot.getClustersList().forEach(cluster -> store.tables.put(ObjectKind.CLUSTER, cluster));
    snapshot.getNetworksList().forEach(network -> store.tables.put(ObjectKind.NETWORK, network));
    snapshot.getSecretsList().forEach(secret -> store.tables.put(ObjectKind.SECRET, secret));
    snapshot.getConfigsList().forEach(config -> store.tables.put(ObjectKind.CONFIG, config));
    return store;
  }

  /** Returns a snapshot with each kind ordered by id. Equal stores yield equal snapshots. */
  public StoreSnapshot save() {
    return StoreSnapshot.newBuilder()
        .addAllNodes(all(ObjectKind.NODE))
        .addAllServices(all(ObjectKind.SERVICE))
        .addAllTasks(all(ObjectKind.TASK))
        .addAllClusters(all(ObjectKind.CLUSTER))
        .addAllNetworks(all(ObjectKind.NETWORK))
        .addAllSecrets(all(ObjectKind.SECRET))
        .addAllConfigs(all(ObjectKind.CONFIG))
        .build();
  }

  /**
   * Computes a transaction's changes without modifying the store. An exception from the body aborts
   * the transaction and propagates.
   *
   * @param nowNanos the timestamp for written objects
   * @param commitIndex the current Raft commit index, used as the version of written objects
   * @return the changes, one for each object, in the order of first writes; empty if none
   */
  public StoreActions transact(long nowNanos, long commitIndex, Consumer<Transaction> body) {
    return transact(nowNanos, nowNanos, commitIndex, body);
  }

  /**
   * Like {@link #transact(long, long, Consumer)}, but takes timestamps from a separate wall clock.
   */
  public StoreActions transact(
      long nowNanos, long wallNanos, long commitIndex, Consumer<Transaction> body) {
    var overlay = new Overlay(tables, nowNanos, wallNanos, commitIndex);
    body.accept(overlay);
    return overlay.actions();
  }

  /**
   * Applies a committed entry.
   *
   * @return what changed, in the entry's order
   */
  public List<StoreEvent<?>> apply(StoreActions entry) {
    return apply(StoreChanges.of(entry));
  }

  /** Like {@link #apply(StoreActions)}, for an entry that several stores apply. */
  public List<StoreEvent<?>> apply(StoreChanges changes) {
    return changes.applyTo(tables);
  }

  @Override
  public <T> Optional<T> get(ObjectKind<T> kind, String id) {
    return tables.get(kind, id);
  }

  @Override
  public <T> List<T> all(ObjectKind<T> kind) {
    return tables.all(kind);
  }

  @Override
  public <T> Optional<T> named(ObjectKind<T> kind, String name) {
    return tables.named(kind, name);
  }

  @Override
  public List<Task> tasksOfService(String serviceId) {
    return tables.tasksOfService(serviceId);
  }

  @Override
  public List<Task> tasksOfNode(String nodeId) {
    return tables.tasksOfNode(nodeId);
  }

  /** Counts the tasks of a service, without visiting them. */
  public TaskCounts taskCounts(String serviceId) {
    return tables.taskCounts(serviceId);
  }

  @Override
  public long replicas() {
    return tables.replicas();
  }

  @Override
  public List<Task> tasksInSlotOf(Task task) {
    return tables.tasksInSlotOf(task);
  }
}
