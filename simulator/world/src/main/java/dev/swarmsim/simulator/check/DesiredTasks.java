package dev.swarmsim.simulator.check;

import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Index of each service's desired tasks by place, updated on every commit. A place is a slot or,
 * for global services and global jobs, a node.
 */
final class DesiredTasks {
  private final TreeMap<String, ServiceTasks> services = new TreeMap<>();
  private boolean begun;

  /** The desired tasks of one service. */
  private record ServiceTasks(boolean perNode, SortedMap<String, SortedSet<String>> desired) {
    String place(Task task) {
      return perNode ? "node " + task.getNodeId() : "slot " + task.getSlot();
    }
  }

  static boolean isPerNode(Service service) {
    return service.getSpec().hasGlobal() || service.getSpec().hasGlobalJob();
  }

  /**
   * Applies a commit to the index.
   *
   * @return the ids of the services whose tasks or specs changed
   */
  SortedSet<String> apply(StoreCommit commit) {
    var changed = new TreeSet<String>();
    if (!begun) {
      begun = true;
      commit.store().all(ObjectKind.SERVICE).forEach(service -> changed.add(service.getId()));
      commit.store().all(ObjectKind.TASK).forEach(task -> put(commit, task));
      return changed;
    }
    StoreCheck.eachTask(
        commit,
        event -> {
          event.before().ifPresent(this::remove);
          event.after().ifPresent(task -> put(commit, task));
          changed.add(event.object().getServiceId());
        });
    for (StoreEvent<?> event : commit.events()) {
      event.about(ObjectKind.SERVICE).ifPresent(change -> service(change, changed));
    }
    return changed;
  }

  /** Returns the sorted ids of a service's desired tasks by place, without finished job tasks. */
  SortedMap<String, SortedSet<String>> of(String serviceId) {
    ServiceTasks tasks = services.get(serviceId);
    return tasks == null ? new TreeMap<>() : Collections.unmodifiableSortedMap(tasks.desired);
  }

  private void service(StoreEvent<Service> change, SortedSet<String> changed) {
    if (change.after().isPresent()) {
      changed.add(change.object().getId());
    } else {
      changed.remove(change.object().getId());
      services.remove(change.object().getId());
    }
  }

  private void put(StoreCommit commit, Task task) {
    boolean counts =
        StoreCheck.isDesired(task) && !(task.hasJobIteration() && StoreCheck.hasEnded(task));
    Optional<Service> service = commit.store().get(ObjectKind.SERVICE, task.getServiceId());
    if (counts && service.isPresent()) {
      ServiceTasks tasks =
          services.computeIfAbsent(
              task.getServiceId(),
              id -> new ServiceTasks(isPerNode(service.get()), new TreeMap<>()));
      tasks.desired.computeIfAbsent(tasks.place(task), place -> new TreeSet<>()).add(task.getId());
    }
  }

  private void remove(Task task) {
    ServiceTasks tasks = services.get(task.getServiceId());
    if (tasks != null) {
      tasks.desired.computeIfPresent(
          tasks.place(task),
          (place, ids) -> {
            ids.remove(task.getId());
            return ids.isEmpty() ? null : ids;
          });
    }
  }
}
