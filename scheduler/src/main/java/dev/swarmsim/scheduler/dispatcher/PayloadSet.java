package dev.swarmsim.scheduler.dispatcher;

import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Tracks which tasks of one agent session use each secret or config. A payload is sent with the
 * first task that uses it and removed with the last.
 *
 * @param <T> {@code Secret} or {@code Config}
 */
final class PayloadSet<T> {
  private final ObjectKind<T> kind;
  private final StoreView view;
  private final TreeMap<String, TreeSet<String>> users = new TreeMap<>();

  /** Pending changes by id: true to send the payload, false to remove it. */
  private final TreeMap<String, Boolean> changes = new TreeMap<>();

  PayloadSet(ObjectKind<T> kind, StoreView view) {
    this.kind = kind;
    this.view = view;
  }

  /** Records that a task uses the payload. */
  void use(String taskId, String id) {
    var known = users.computeIfAbsent(id, _ -> new TreeSet<>());
    if (known.isEmpty()) {
      changes.put(id, true);
    }
    known.add(taskId);
  }

  /**
   * Records that a task no longer uses the payload.
   *
   * @return whether it was the last user
   */
  boolean release(String taskId, String id) {
    var known = Optional.ofNullable(users.get(id));
    boolean last = known.filter(tasks -> tasks.remove(taskId) && tasks.isEmpty()).isPresent();
    if (last) {
      users.remove(id);
      changes.put(id, false);
    }
    return last;
  }

  int changes() {
    return changes.size();
  }

  /** Clears all users and pending changes. */
  void clear() {
    users.clear();
    changes.clear();
  }

  /** Emits and clears the pending changes. Payloads no longer in the store are not sent. */
  void drain(Consumer<T> update, Consumer<String> remove) {
    changes.forEach((id, desired) -> {
      if (desired) {
        view.get(kind, id).ifPresent(update);
      } else {
        remove.accept(id);
      }
    });
    changes.clear();
  }
}
