package dev.swarmsim.raft;

import java.util.Arrays;
import java.util.List;

/** Buffer of consecutive log entries that grows at the end and shrinks at both ends. */
final class EntryBuffer {
  private static final int INITIAL_SLOTS = 64;

  private Entry[] slots = new Entry[INITIAL_SLOTS];

  /**
   * A running total of the commands' bytes before each slot, so that no range has to be added up.
   */
  private long[] bytesBefore = new long[INITIAL_SLOTS + 1];

  private int head;
  private int size;
  private long firstIndex;

  /** Creates an empty buffer whose first entry will have the given index. */
  EntryBuffer(long firstIndex) {
    this.firstIndex = firstIndex;
  }

  long firstIndex() {
    return firstIndex;
  }

  /** Returns the last index, or {@link #firstIndex()} - 1 if the buffer is empty. */
  long lastIndex() {
    return firstIndex + size - 1;
  }

  boolean holds(long index) {
    return index >= firstIndex && index <= lastIndex();
  }

  Entry get(long index) {
    if (!holds(index)) {
      throw new IllegalArgumentException(
          "no entry " + index + ": the log holds " + firstIndex + " to " + lastIndex());
    }
    return slots[slot(index)];
  }

  void append(Entry entry) {
    if (entry.index() != lastIndex() + 1) {
      throw new IllegalStateException(
          "entry " + entry.index() + " would leave a gap after " + lastIndex());
    }
    if (head + size == slots.length) {
      makeRoom();
    }
    slots[head + size] = entry;
    bytesBefore[head + size + 1] = bytesBefore[head + size] + RaftLog.bytes(entry);
    size++;
  }

  /** Removes the entry at the index and all later entries. */
  void truncateFrom(long index) {
    int kept = (int) (index - firstIndex);
    Arrays.fill(slots, head + kept, head + size, null);
    size = kept;
  }

  /** Removes all entries up to and including the index. */
  void dropThrough(long index) {
    int dropped = (int) (index - firstIndex + 1);
    Arrays.fill(slots, head, head + dropped, null);
    head += dropped;
    size -= dropped;
    firstIndex = index + 1;
  }

  /** Removes all entries; the next entry will have the given index. */
  void restartAt(long index) {
    Arrays.fill(slots, head, head + size, null);
    head = 0;
    size = 0;
    firstIndex = index;
  }

  /** Returns a copy of the entries in an inclusive index range. */
  List<Entry> slice(long from, long to) {
    if (from > to) {
      return List.of();
    }
    if (from == to) {
      return List.of(get(from));
    }
    return List.of(Arrays.copyOfRange(slots, slot(from), slot(to) + 1));
  }

  /** Returns the size of the commands in an inclusive index range. */
  long commandBytes(long from, long to) {
    return from > to ? 0 : bytesBefore[slot(to) + 1] - bytesBefore[slot(from)];
  }

  private int slot(long index) {
    return head + (int) (index - firstIndex);
  }

  private void makeRoom() {
    Entry[] target = size > slots.length / 2 ? new Entry[slots.length * 2] : slots;
    System.arraycopy(slots, head, target, 0, size);
    Arrays.fill(target, size, target.length, null);
    slots = target;
    bytesBefore = Arrays.copyOfRange(bytesBefore, head, head + target.length + 1);
    head = 0;
  }
}
