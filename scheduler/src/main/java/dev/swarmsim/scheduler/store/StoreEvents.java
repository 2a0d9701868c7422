package dev.swarmsim.scheduler.store;

import java.util.AbstractList;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.RandomAccess;

/**
 * Immutable list of the events of a commit. Every check and control loop iterates over it. The
 * JDK's immutable lists share one iterator, whose calls the JIT compiler cannot inline.
 */
final class StoreEvents extends AbstractList<StoreEvent<?>> implements RandomAccess {
  private final StoreEvent<?>[] events;
  private final int size;

  /** Takes over an array, whose first {@code size} elements are the events. */
  StoreEvents(StoreEvent<?>[] events, int size) {
    this.events = events;
    this.size = size;
  }

  @Override
  public StoreEvent<?> get(int index) {
    return events[Objects.checkIndex(index, size)];
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public Iterator<StoreEvent<?>> iterator() {
    return new Iterator<>() {
      private int next;

      @Override
      public boolean hasNext() {
        return next < size;
      }

      @Override
      public StoreEvent<?> next() {
        if (next == size) {
          throw new NoSuchElementException();
        }
        return events[next++];
      }
    };
  }
}
