package dev.swarmsim.scheduler.store;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Objects of one kind, with lookup by id and listing in id order. */
final class StoreTable<T> {
  // Used only for lookups; iteration order affects no result.
  private final Map<String, StoreRow<T>> byId = new LinkedHashMap<>();
  private final SortedRows<T> rows = new SortedRows<>();

  Optional<T> get(String id) {
    StoreRow<T> entry = byId.get(id);
    return entry == null ? Optional.empty() : entry.object;
  }

  /** Returns the row of an object, which must be in the table. */
  StoreRow<T> entry(String id) {
    return byId.get(id);
  }

  /** Inserts or replaces an object and returns the previous one, if any. */
  Optional<T> put(String id, T object) {
    StoreRow<T> entry = byId.get(id);
    if (entry == null) {
      entry = new StoreRow<>(id, object);
      byId.put(id, entry);
      rows.add(entry);
      return Optional.empty();
    }
    Optional<T> before = entry.object;
    entry.object = Optional.of(object);
    rows.changed();
    return before;
  }

  /** Removes and returns an object. */
  Optional<T> remove(String id) {
    StoreRow<T> entry = byId.remove(id);
    if (entry == null) {
      return Optional.empty();
    }
    Optional<T> before = entry.object;
    entry.object = Optional.empty();
    rows.deleted();
    return before;
  }

  /** Returns a snapshot of all objects, unaffected by later changes. */
  List<T> all() {
    return rows.all();
  }
}
