package dev.swarmsim.scheduler.store;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Objects of one kind, with lookup by id and listing in id order. */
final class Table<T> {
  // Used only for lookups; iteration order affects no result.
  private final Map<String, Entry<T>> byId = new LinkedHashMap<>();
  private final Listing<T> listing = new Listing<>();

  Optional<T> get(String id) {
    Entry<T> entry = byId.get(id);
    return entry == null ? Optional.empty() : entry.object;
  }

  /** Returns the row of an object, which must be in the table. */
  Entry<T> entry(String id) {
    return byId.get(id);
  }

  /** Inserts or replaces an object and returns the previous one, if any. */
  Optional<T> put(String id, T object) {
    Entry<T> entry = byId.get(id);
    if (entry == null) {
      entry = new Entry<>(id, object);
      byId.put(id, entry);
      listing.add(entry);
      return Optional.empty();
    }
    Optional<T> before = entry.object;
    entry.object = Optional.of(object);
    listing.changed();
    return before;
  }

  /** Removes and returns an object. */
  Optional<T> remove(String id) {
    Entry<T> entry = byId.remove(id);
    if (entry == null) {
      return Optional.empty();
    }
    Optional<T> before = entry.object;
    entry.object = Optional.empty();
    listing.deleted();
    return before;
  }

  /** Returns a snapshot of all objects, unaffected by later changes. */
  List<T> all() {
    return listing.all();
  }
}
