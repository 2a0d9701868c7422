package dev.swarmsim.simulator.check;

import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Index of each service's desired tasks by place, updated on every commit. A place is a slot or,
 * for global services and global jobs, a node. Finished job tasks are left out.
 */
final class DesiredTasks {
  private static final OfService NONE = new OfService(false);

  private final Map<String, OfService> services = new HashMap<>();
  private StoreCommit applied;
  private SortedSet<String> changed = Collections.emptySortedSet();

  /** The desired tasks of one service. */
  static final class OfService {
    private final boolean perNode;
    private final Map<String, List<String>> byPlace = new HashMap<>();
    private final SortedMap<String, List<String>> contested = new TreeMap<>();
    private final Map<String, Integer> countByNode = new HashMap<>();

    private OfService(boolean perNode) {
      this.perNode = perNode;
    }

    int places() {
      return byPlace.size();
    }

    /** Returns the task ids of the places that have more than one. */
    SortedMap<String, List<String>> contested() {
      return contested;
    }

    /** Returns the ids of the nodes that have a task, in no particular order. */
    Set<String> nodes() {
      return countByNode.keySet();
    }

    private void count(Task task, int by) {
      String place = perNode ? "node " + task.getNodeId() : "slot " + task.getSlot();
      List<String> ids = byPlace.computeIfAbsent(place, _ -> new ArrayList<>(1));
      if (by > 0 ? ids.add(task.getId()) : ids.remove(task.getId())) {
        countByNode.merge(task.getNodeId(), by, (a, b) -> a + b == 0 ? null : a + b);
      }
      if (ids.size() > 1) {
        contested.put(place, ids);
      } else {
        contested.remove(place);
      }
      if (ids.isEmpty()) {
        byPlace.remove(place);
      }
    }
  }

  /**
   * Applies a commit to the index, unless another check has just done so.
   *
   * @return the ids of the services whose desired tasks or specs changed; must not be modified
   */
  @SuppressWarnings("ReferenceEquality") // All checks receive the same object.
  SortedSet<String> apply(StoreCommit commit) {
    if (commit == applied) {
      return changed;
    }
    changed = new TreeSet<>();
    if (applied == null) {
      commit.store().all(ObjectKind.SERVICE).forEach(service -> changed.add(service.getId()));
      commit.store().all(ObjectKind.TASK).stream()
          .filter(DesiredTasks::counts)
          .forEach(task -> count(commit, task, 1));
    } else {
      StoreCheck.eachTask(commit, event -> onTask(commit, event));
      for (StoreEvent<?> event : commit.events()) {
        if (event.kind() == ObjectKind.SERVICE) {
          onService(event.as(ObjectKind.SERVICE));
        }
      }
    }
    applied = commit;
    return changed;
  }

  OfService of(String serviceId) {
    return services.getOrDefault(serviceId, NONE);
  }

  private void onService(StoreEvent<Service> change) {
    if (change.after().isPresent()) {
      changed.add(change.object().getId());
    } else {
      changed.remove(change.object().getId());
      services.remove(change.object().getId());
    }
  }

  private void onTask(StoreCommit commit, StoreEvent<Task> event) {
    Optional<Task> before = event.before().filter(DesiredTasks::counts);
    Optional<Task> after = event.after().filter(DesiredTasks::counts);
    if (before.isEmpty() || after.isEmpty() || hasMoved(before.get(), after.get())) {
      before.ifPresent(task -> count(commit, task, -1));
      after.ifPresent(task -> count(commit, task, 1));
    }
  }

  private static boolean hasMoved(Task before, Task after) {
    return before.getSlot() != after.getSlot()
        || !before.getNodeId().equals(after.getNodeId())
        || !before.getServiceId().equals(after.getServiceId());
  }

  private static boolean counts(Task task) {
    return StoreCheck.isDesired(task) && !(task.hasJobIteration() && StoreCheck.hasEnded(task));
  }

  private void count(StoreCommit commit, Task task, int by) {
    Optional<Service> service = commit.store().get(ObjectKind.SERVICE, task.getServiceId());
    if (service.isPresent()) {
      ServiceSpec spec = service.get().getSpec();
      services
          .computeIfAbsent(
              task.getServiceId(), _ -> new OfService(spec.hasGlobal() || spec.hasGlobalJob()))
          .count(task, by);
      changed.add(task.getServiceId());
    }
  }
}
