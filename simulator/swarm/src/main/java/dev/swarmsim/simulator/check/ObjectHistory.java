package dev.swarmsim.simulator.check;

import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.scheduler.store.StoreView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Committed versions and removal of one store object, and its latest acknowledged change. */
final class ObjectHistory {
  private record Written(long version, long index) {}

  private final ObjectKind<?> kind;
  private final String id;
  private final List<Written> written = new ArrayList<>();
  private long removedIndex;
  private long acknowledgedIndex;
  private String acknowledged = "";

  ObjectHistory(ObjectKind<?> kind, String id) {
    this.kind = kind;
    this.id = id;
  }

  /** Records a committed change. */
  <T> void add(StoreEvent<T> event, long index) {
    Optional<T> after = event.after();
    if (after.isPresent()) {
      written.add(new Written(event.kind().meta(after.get()).getVersion(), index));
      removedIndex = 0;
    } else {
      removedIndex = index;
    }
  }

  /** Returns the latest version; 0 if the object was never written. */
  long lastVersion() {
    return written.isEmpty() ? 0 : written.getLast().version();
  }

  /** Returns the index of the latest change; 0 if there is none. */
  long lastIndex() {
    return written.isEmpty() ? removedIndex : Math.max(removedIndex, written.getLast().index());
  }

  /** Returns the index of the committed entry that wrote a version, if any. */
  OptionalLong indexOf(long version) {
    for (int i = written.size() - 1; i >= 0; i--) {
      if (written.get(i).version() == version) {
        return OptionalLong.of(written.get(i).index());
      }
    }
    return OptionalLong.empty();
  }

  /** Returns the index of the removal; 0 while the object exists. */
  long removedIndex() {
    return removedIndex;
  }

  /** Records that the change at an index was acknowledged to a client. */
  void acknowledge(long index, String what) {
    if (index > acknowledgedIndex) {
      acknowledgedIndex = index;
      acknowledged = what;
    }
  }

  boolean isAcknowledged() {
    return acknowledgedIndex > 0;
  }

  /** Describes the latest acknowledged change. */
  String acknowledged() {
    return acknowledged;
  }

  /** Allows acknowledged changes at or after an index to be lost. */
  void allowLossFrom(long index) {
    if (acknowledgedIndex >= index) {
      acknowledgedIndex = 0;
    }
  }

  /** Describes the acknowledged change that is missing from a store, if any. */
  Optional<String> missingIn(StoreView store) {
    return missing(store, kind);
  }

  private <T> Optional<String> missing(StoreView store, ObjectKind<T> ofKind) {
    Optional<T> there = store.get(ofKind, id);
    if (removedIndex > 0) {
      return there.map(_ -> "still has it, though it was removed in entry " + removedIndex);
    }
    if (there.isEmpty()) {
      return Optional.of("does not have it");
    }
    long version = ofKind.meta(there.get()).getVersion();
    return version < lastVersion()
        ? Optional.of("has version %d of it, not %d".formatted(version, lastVersion()))
        : Optional.empty();
  }
}
