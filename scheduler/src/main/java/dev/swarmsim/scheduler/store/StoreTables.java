package dev.swarmsim.scheduler.store;

import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Tables of all kinds and their indexes: tasks by service and by node, and the sum of replicas.
 * Writes are not validated here; {@link Overlay} does that.
 */
final class StoreTables implements StoreView {
  /** A table for each kind, at the kind's position. */
  private final List<StoreTable<?>> tables = new ArrayList<>();

  private final TaskIndex tasksByService = new TaskIndex(Task::getServiceId);
  private final TaskIndex tasksByNode = new TaskIndex(Task::getNodeId);
  private final TaskIndex tasksBySlot = new TaskIndex(TaskIndex::slotKey);

  /** The indexes in use. Most stores are never read by slot, so that one is added on first use. */
  private final List<TaskIndex> indexes = new ArrayList<>(List.of(tasksByService, tasksByNode));

  /** By service id; looked up only. Null until it is first used. */
  private Map<String, TaskCounts> taskCounts;

  private long replicas;

  StoreTables() {
    for (ObjectKind<?> kind : ObjectKind.ALL) {
      tables.add(new StoreTable<>(kind.isUniquelyNamed()));
    }
  }

  /** Normalizes a name for case-insensitive, locale-independent comparison. */
  static String nameKey(String name) {
    return name.toLowerCase(Locale.ROOT);
  }

  /** Returns an object's key in the index of names; empty unless its kind has unique names. */
  static <T> String nameKey(ObjectKind<T> kind, T object) {
    return kind.isUniquelyNamed() ? nameKey(kind.name(object)) : "";
  }

  @Override
  public <T> Optional<T> get(ObjectKind<T> kind, String id) {
    return table(kind).get(id);
  }

  @Override
  public <T> List<T> all(ObjectKind<T> kind) {
    return table(kind).all();
  }

  @Override
  public <T> Optional<T> named(ObjectKind<T> kind, String name) {
    return table(kind).named(nameKey(name));
  }

  @Override
  public List<Task> tasksOfService(String serviceId) {
    return tasksByService.of(serviceId);
  }

  @Override
  public List<Task> tasksOfNode(String nodeId) {
    return tasksByNode.of(nodeId);
  }

  @Override
  public List<Task> tasksInSlotOf(Task task) {
    if (!indexes.contains(tasksBySlot)) {
      indexes.add(tasksBySlot);
      for (Task stored : all(ObjectKind.TASK)) {
        tasksBySlot.created(table(ObjectKind.TASK).entry(stored.getId()), stored);
      }
    }
    return tasksBySlot.of(TaskIndex.slotKey(task));
  }

  @Override
  public long replicas() {
    return replicas;
  }

  TaskCounts taskCounts(String serviceId) {
    if (taskCounts == null) {
      taskCounts = new TreeMap<>();
      all(ObjectKind.TASK).forEach(task -> count(task, 1));
    }
    return taskCounts.getOrDefault(serviceId, TaskCounts.NONE);
  }

  private void count(Task task, int by) {
    if (taskCounts != null) {
      String service = task.getServiceId();
      taskCounts.put(service, taskCounts(service).plus(task, by));
      taskCounts.remove(service, TaskCounts.NONE);
    }
  }

  /** Inserts an object of a snapshot. */
  <T> void put(ObjectKind<T> kind, T object) {
    var _ = put(kind, kind.id(object), nameKey(kind, object), object);
  }

  /** Inserts or replaces an object and returns the previous one, if any. */
  <T> Optional<T> put(ObjectKind<T> kind, String id, String nameKey, T object) {
    Optional<T> before = table(kind).put(id, nameKey, object);
    if (kind == ObjectKind.TASK) {
      indexTask(id, before.map(Task.class::cast), (Task) object);
    } else if (kind == ObjectKind.SERVICE) {
      replicas += replicasOf(object) - (before.isPresent() ? replicasOf(before.get()) : 0);
    }
    return before;
  }

  /** Removes and returns an object. */
  <T> Optional<T> remove(ObjectKind<T> kind, String id) {
    Optional<T> before = table(kind).remove(id);
    if (before.isPresent() && kind == ObjectKind.TASK) {
      count((Task) before.get(), -1);
      for (TaskIndex index : indexes) {
        index.deleted((Task) before.get());
      }
    } else if (before.isPresent() && kind == ObjectKind.SERVICE) {
      replicas -= replicasOf(before.get());
    }
    return before;
  }

  private static long replicasOf(Object service) {
    return Replicas.of(((Service) service).getSpec());
  }

  private void indexTask(String id, Optional<Task> before, Task after) {
    if (before.isPresent()) {
      count(before.get(), -1);
    }
    count(after, 1);
    StoreRow<Task> entry = table(ObjectKind.TASK).entry(id);
    for (TaskIndex index : indexes) {
      if (before.isPresent()) {
        index.changed(entry, before.get(), after);
      } else {
        index.created(entry, after);
      }
    }
  }

  @SuppressWarnings("unchecked") // Each table is made for the kind at its position.
  private <T> StoreTable<T> table(ObjectKind<T> kind) {
    return (StoreTable<T>) tables.get(kind.position());
  }
}
