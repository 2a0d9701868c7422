package dev.swarmsim.scheduler.store;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Objects of one kind, with lookup by id and unique name, and listing in id order. */
final class StoreTable<T> {
  // Used only for lookups; iteration order affects no result.
  private final Map<String, StoreRow<T>> byId = new LinkedHashMap<>();
  private final Map<String, StoreRow<T>> byName = new LinkedHashMap<>();
  private final SortedRows<T> rows = new SortedRows<>();
  private final boolean indexesNames;

  StoreTable(boolean indexesNames) {
    this.indexesNames = indexesNames;
  }

  Optional<T> get(String id) {
    return objectOf(byId.get(id));
  }

  Optional<T> named(String nameKey) {
    return objectOf(byName.get(nameKey));
  }

  private Optional<T> objectOf(StoreRow<T> entry) {
    return entry == null ? Optional.empty() : entry.object;
  }

  /** Returns the row of an object, which must be in the table. */
  StoreRow<T> entry(String id) {
    return byId.get(id);
  }

  /** Inserts or replaces an object and returns the previous one, if any. */
  Optional<T> put(String id, String nameKey, T object) {
    StoreRow<T> entry = byId.get(id);
    Optional<T> before = objectOf(entry);
    if (entry == null) {
      entry = new StoreRow<>(id, object);
      byId.put(id, entry);
      rows.add(entry);
    } else {
      forgetName(entry);
      entry.object = Optional.of(object);
      rows.changed();
    }
    if (indexesNames) {
      entry.nameKey = nameKey;
      byName.put(nameKey, entry);
    }
    return before;
  }

  /** Removes and returns an object. */
  Optional<T> remove(String id) {
    StoreRow<T> entry = byId.remove(id);
    if (entry == null) {
      return Optional.empty();
    }
    Optional<T> before = entry.object;
    forgetName(entry);
    entry.object = Optional.empty();
    rows.deleted();
    return before;
  }

  /** Unindexes a name, unless it passed to another object in the same transaction. */
  private void forgetName(StoreRow<T> entry) {
    if (indexesNames) {
      byName.remove(entry.nameKey, entry);
    }
  }

  /** Returns a snapshot of all objects, unaffected by later changes. */
  List<T> all() {
    return rows.all();
  }
}
