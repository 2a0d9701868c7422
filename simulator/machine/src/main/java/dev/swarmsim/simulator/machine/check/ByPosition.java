package dev.swarmsim.simulator.machine.check;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Map from log positions to values that never change. Logs are written in order, so a list by index
 * stays in the processor's cache, where a hash table of a long run does not.
 */
final class ByPosition<T> {
  /** The values of one index, as a chain. There is usually one term. */
  private record Slot<T>(long term, T value, Slot<T> next) {}

  private final List<Slot<T>> slots = new ArrayList<>();
  private long firstIndex;

  /** Returns the value at a position; null if there is none. */
  T get(long index, long term) {
    long place = index - firstIndex;
    Slot<T> slot = place >= 0 && place < slots.size() ? slots.get((int) place) : null;
    while (slot != null && slot.term() != term) {
      slot = slot.next();
    }
    return slot == null ? null : slot.value();
  }

  /** Stores the value of a position that has none. */
  void add(long index, long term, T value) {
    if (slots.isEmpty()) {
      firstIndex = index;
    } else if (index < firstIndex) {
      slots.addAll(0, Collections.nCopies(Math.toIntExact(firstIndex - index), null));
      firstIndex = index;
    }
    int place = Math.toIntExact(index - firstIndex);
    while (slots.size() <= place) {
      slots.add(null);
    }
    slots.set(place, new Slot<>(term, value, slots.get(place)));
  }
}
