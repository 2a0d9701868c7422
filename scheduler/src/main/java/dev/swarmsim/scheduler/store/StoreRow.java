package dev.swarmsim.scheduler.store;

import java.util.Optional;

/**
 * Mutable holder of a stored object. A table and its indexes share the same holder, so an update is
 * visible in all of them.
 */
final class StoreRow<T> {
  final String id;

  /** Empty once the object was deleted: lists drop such entries when they are next read. */
  Optional<T> object;

  /** The object's key in its table's index of names; empty if it is not indexed. */
  String nameKey = "";

  StoreRow(String id, T object) {
    this.id = id;
    this.object = Optional.of(object);
  }

  boolean isDeleted() {
    return object.isEmpty();
  }
}
