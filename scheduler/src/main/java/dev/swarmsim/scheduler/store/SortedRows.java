package dev.swarmsim.scheduler.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * List of rows ordered by id. New rows are appended and sorted on the next read, so bulk writes
 * need no search for insertion points.
 */
final class SortedRows<T> {
  private static final Comparator<StoreRow<?>> BY_ID = Comparator.comparing(entry -> entry.id);
  private static final int INITIAL_CAPACITY = 4;

  /** Number of deleted rows below which compaction is not worthwhile. */
  private static final int MANY_DELETED = 16;

  private StoreRow<T>[] entries = array(INITIAL_CAPACITY);
  private int size;

  /** Length of the sorted prefix. */
  private int ordered;

  private int deleted;

  /** Cached list of the objects; cleared on every change. */
  private Optional<List<T>> listed = Optional.empty();

  void add(StoreRow<T> entry) {
    if (size == entries.length) {
      entries = Arrays.copyOf(entries, size + (size >> 1) + 1);
    }
    entries[size++] = entry;
    listed = Optional.empty();
  }

  /** Invalidates the cache after a row was updated. */
  void changed() {
    listed = Optional.empty();
  }

  /** Counts a deleted row, and compacts the list if most rows are deleted. */
  void deleted() {
    deleted++;
    listed = Optional.empty();
    if (deleted > MANY_DELETED && deleted > size / 2) {
      dropDeleted();
    }
  }

  /** Removes a row from this list without deleting its object. */
  void remove(StoreRow<T> entry) {
    for (int i = 0; i < size; i++) {
      if (entries[i] == entry) {
        System.arraycopy(entries, i + 1, entries, i, size - i - 1);
        entries[--size] = null;
        ordered -= i < ordered ? 1 : 0;
        break;
      }
    }
    listed = Optional.empty();
  }

  boolean isEmpty() {
    return size == deleted;
  }

  /** Returns a snapshot of all objects, unaffected by later changes. */
  List<T> all() {
    if (listed.isEmpty()) {
      dropDeleted();
      sort();
      List<T> objects = new ArrayList<>(size);
      for (int i = 0; i < size; i++) {
        objects.add(entries[i].object.orElseThrow());
      }
      listed = Optional.of(Collections.unmodifiableList(objects));
    }
    return listed.get();
  }

  private void dropDeleted() {
    if (deleted == 0) {
      return;
    }
    int kept = 0;
    int keptInOrder = 0;
    for (int i = 0; i < size; i++) {
      if (!entries[i].isDeleted()) {
        entries[kept++] = entries[i];
        keptInOrder += i < ordered ? 1 : 0;
      }
    }
    Arrays.fill(entries, kept, size, null);
    size = kept;
    ordered = keptInOrder;
    deleted = 0;
  }

  /** Sorts the appended rows and merges them in from the back, using block copies. */
  private void sort() {
    if (ordered == size) {
      return;
    }
    StoreRow<T>[] added = Arrays.copyOfRange(entries, ordered, size);
    Arrays.sort(added, BY_ID);
    int front = ordered;
    for (int i = added.length - 1; i >= 0; i--) {
      int found = Arrays.binarySearch(entries, 0, front, added[i], BY_ID);
      int place = found < 0 ? -found - 1 : found;
      System.arraycopy(entries, place, entries, place + i + 1, front - place);
      entries[place + i] = added[i];
      front = place;
    }
    ordered = size;
  }

  @SuppressWarnings("unchecked") // The array holds only rows of type T.
  private static <T> StoreRow<T>[] array(int length) {
    return (StoreRow<T>[]) new StoreRow<?>[length];
  }
}
