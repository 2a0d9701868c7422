package dev.swarmsim.scheduler.store;

import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.Task;
import java.util.List;
import java.util.Optional;

/** Read access to the store. Lists are ordered by id, so equal stores return equal results. */
public interface StoreView {
  /** Returns the object with the given id. */
  <T> Optional<T> get(ObjectKind<T> kind, String id);

  /** Returns all objects of a kind. */
  <T> List<T> all(ObjectKind<T> kind);

  /**
   * Returns the object with the given name, ignoring case.
   *
   * @param kind one whose names are unique: services, networks, secrets, configs
   */
  <T> Optional<T> named(ObjectKind<T> kind, String name);

  /** Returns the tasks of a service. */
  List<Task> tasksOfService(String serviceId);

  /** Returns the tasks on a node. */
  List<Task> tasksOfNode(String nodeId);

  /** Returns the tasks that share a task's service and slot, and for slot 0 also its node. */
  default List<Task> tasksInSlotOf(Task task) {
    String slot = TaskIndex.slotKey(task);
    return tasksOfService(task.getServiceId()).stream()
        .filter(other -> TaskIndex.slotKey(other).equals(slot))
        .toList();
  }

  /** Returns the replicas that all services request together. */
  default long replicas() {
    return all(ObjectKind.SERVICE).stream()
        .mapToLong(service -> Replicas.of(service.getSpec()))
        .sum();
  }

  /** Returns the cluster object, once the first leader has created it. */
  default Optional<Cluster> cluster() {
    List<Cluster> clusters = all(ObjectKind.CLUSTER);
    return clusters.isEmpty() ? Optional.empty() : Optional.of(clusters.getFirst());
  }

  /** Returns the network of the routing mesh, unless it was removed. */
  default Optional<Network> ingress() {
    for (Network network : all(ObjectKind.NETWORK)) {
      if (network.getSpec().getIngress()) {
        return Optional.of(network);
      }
    }
    return Optional.empty();
  }
}
