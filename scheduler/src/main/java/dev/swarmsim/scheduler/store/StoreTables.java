package dev.swarmsim.scheduler.store;

import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Tables of all kinds and their indexes: unique names, tasks by service and by node, and the sum of
 * replicas. Writes are not validated here; {@link Overlay} does that.
 */
final class StoreTables implements StoreView {
  /** A table for each kind, at the kind's position. */
  private final List<StoreTable<?>> tables = new ArrayList<>();

  private final Map<ObjectKind<?>, Map<String, String>> idByName = new LinkedHashMap<>();
  private final TaskIndex tasksByService = new TaskIndex(Task::getServiceId);
  private final TaskIndex tasksByNode = new TaskIndex(Task::getNodeId);
  private final TaskIndex tasksBySlot = new TaskIndex(TaskIndex::slotKey);

  /** The indexes in use. Most stores are never read by slot, so that one is added on first use. */
  private final List<TaskIndex> indexes = new ArrayList<>(List.of(tasksByService, tasksByNode));

  private long replicas;

  StoreTables() {
    ObjectKind.ALL.forEach(kind -> tables.add(new StoreTable<>()));
    for (ObjectKind<?> kind : ObjectKind.UNIQUELY_NAMED) {
      idByName.put(kind, new LinkedHashMap<>());
    }
  }

  /** Normalizes a name for case-insensitive, locale-independent comparison. */
  static String nameKey(String name) {
    return name.toLowerCase(Locale.ROOT);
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
    return Optional.ofNullable(idByName.get(kind).get(nameKey(name))).flatMap(id -> get(kind, id));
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

  /** Inserts or replaces an object and returns the previous one, if any. */
  <T> Optional<T> put(ObjectKind<T> kind, T object) {
    String id = kind.id(object);
    var before = table(kind).put(id, object);
    if (object instanceof Task task) {
      indexTask(id, before.map(Task.class::cast), task);
    } else if (kind.isUniquelyNamed()) {
      before.ifPresent(old -> forgetName(kind, old));
      idByName.get(kind).put(nameKey(kind.name(object)), id);
      replicas += replicasOf(object) - (before.isPresent() ? replicasOf(before.get()) : 0);
    }
    return before;
  }

  /** Removes and returns an object. */
  <T> Optional<T> remove(ObjectKind<T> kind, String id) {
    var before = table(kind).remove(id);
    before.ifPresent(
        old -> {
          if (old instanceof Task task) {
            for (TaskIndex index : indexes) {
              index.deleted(task);
            }
          } else if (kind.isUniquelyNamed()) {
            forgetName(kind, old);
            replicas -= replicasOf(old);
          }
        });
    return before;
  }

  private static long replicasOf(Object object) {
    return object instanceof Service service ? Replicas.of(service.getSpec()) : 0;
  }

  private void indexTask(String id, Optional<Task> before, Task after) {
    StoreRow<Task> entry = table(ObjectKind.TASK).entry(id);
    for (TaskIndex index : indexes) {
      if (before.isPresent()) {
        index.changed(entry, before.get(), after);
      } else {
        index.created(entry, after);
      }
    }
  }

  /** Unindexes a name, unless it passed to another object in the same transaction. */
  private <T> void forgetName(ObjectKind<T> kind, T object) {
    idByName.get(kind).remove(nameKey(kind.name(object)), kind.id(object));
  }

  @SuppressWarnings("unchecked") // Each table is made for the kind at its position.
  private <T> StoreTable<T> table(ObjectKind<T> kind) {
    return (StoreTable<T>) tables.get(kind.position());
  }
}
