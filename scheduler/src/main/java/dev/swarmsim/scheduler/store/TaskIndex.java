package dev.swarmsim.scheduler.store;

import dev.swarmsim.scheduler.model.Task;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Index of tasks by one property. Tasks with an empty value are not indexed. */
final class TaskIndex {
  private final Function<Task, String> key;
  // Used only for lookups; iteration order affects no result.
  private final Map<String, SortedRows<Task>> byKey = new LinkedHashMap<>();

  TaskIndex(Function<Task, String> key) {
    this.key = key;
  }

  static String slotKey(Task task) {
    return task.getServiceId().isEmpty()
        ? ""
        : task.getServiceId()
            + "/"
            + task.getSlot()
            + "/"
            + (task.getSlot() == 0 ? task.getNodeId() : "");
  }

  List<Task> of(String value) {
    SortedRows<Task> rows = byKey.get(value);
    return rows == null ? List.of() : rows.all();
  }

  void created(StoreRow<Task> entry, Task task) {
    enter(entry, key.apply(task));
  }

  void changed(StoreRow<Task> entry, Task before, Task after) {
    String left = key.apply(before);
    String entered = key.apply(after);
    if (!left.equals(entered)) {
      leave(entry, left);
      enter(entry, entered);
    } else if (!left.isEmpty()) {
      byKey.get(left).changed();
    }
  }

  void deleted(Task before) {
    String left = key.apply(before);
    SortedRows<Task> rows = byKey.get(left);
    if (rows != null) {
      rows.deleted();
      dropIfEmpty(left, rows);
    }
  }

  private void enter(StoreRow<Task> entry, String value) {
    if (!value.isEmpty()) {
      byKey.computeIfAbsent(value, _ -> new SortedRows<>()).add(entry);
    }
  }

  private void leave(StoreRow<Task> entry, String value) {
    SortedRows<Task> rows = byKey.get(value);
    if (rows != null) {
      rows.remove(entry);
      dropIfEmpty(value, rows);
    }
  }

  private void dropIfEmpty(String value, SortedRows<Task> rows) {
    if (rows.isEmpty()) {
      byKey.remove(value);
    }
  }
}
