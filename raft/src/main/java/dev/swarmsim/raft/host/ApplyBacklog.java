package dev.swarmsim.raft.host;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.RaftNode;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;

/**
 * The committed entries and the reads that wait for the state machine, in order. Beyond a size it
 * keeps only the indexes of further entries, and reads them from the disk when their turn comes.
 */
final class ApplyBacklog {
  private static final int READ_BYTES = 1 << 20;

  /** Work that waits. */
  sealed interface Item {}

  /** Entries in the heap, at least one, and their estimated size there. */
  record Held(List<Entry> entries, long bytes) implements Item {
    Held(List<Entry> entries) {
      this(entries, ApplyBacklog.bytes(entries));
    }
  }

  /** A read that comes after all entries before it. */
  record Read(Effect.ReadReady ready) implements Item {}

  /** Entries on disk, in an inclusive range. */
  private record Stored(long from, long through) implements Item {}

  private final LogStore store;
  private final Background thread;
  private final long maxHeldBytes;
  private final Runnable loaded;
  private final ArrayDeque<Item> items = new ArrayDeque<>();

  /**
   * The last entry that recovery left on disk; the size of such entries counts once they are read.
   */
  private long recoveredIndex;

  private long lastIndex;
  private long lastStoredIndex;
  private long bytes;
  private boolean loading;

  /** Counts the calls of {@link #restartAfter}, which make a running load obsolete. */
  private long restarts;

  /**
   * Creates an empty backlog.
   *
   * @param loaded called when {@link #take} has work again
   */
  ApplyBacklog(LogStore store, Background thread, long maxHeldBytes, Runnable loaded) {
    this.store = store;
    this.thread = thread;
    this.maxHeldBytes = store.durable() ? maxHeldBytes : Long.MAX_VALUE;
    this.loaded = loaded;
  }

  boolean isEmpty() {
    return items.isEmpty();
  }

  /** Returns the size of the entries, without those that recovery left on disk. */
  long bytes() {
    return bytes;
  }

  /** Returns whether entries after this index wait on disk. */
  boolean hasStoredAfter(long index) {
    return lastStoredIndex > index;
  }

  void add(Effect.ReadReady ready) {
    items.add(new Read(ready));
  }

  void add(List<Entry> entries) {
    long first = entries.getFirst().index();
    if (first > lastIndex + 1) {
      recoveredIndex = first - 1;
      addStored(lastIndex + 1, recoveredIndex);
    }
    lastIndex = entries.getLast().index();
    var held = new Held(entries);
    if (bytes > maxHeldBytes) {
      addStored(first, lastIndex);
    } else {
      items.add(held);
    }
    bytes += held.bytes();
  }

  private void addStored(long from, long through) {
    long first = from;
    if (items.peekLast() instanceof Stored before) {
      items.removeLast();
      first = before.from();
    }
    items.add(new Stored(first, through));
    lastStoredIndex = through;
  }

  /** Removes the next read or entries; empty if there are none, or they are being loaded. */
  Optional<Item> take(int maxEntries) {
    if (items.peekFirst() instanceof Stored stored) {
      load(stored);
      return Optional.empty();
    }
    Item item = items.pollFirst();
    if (item instanceof Held(List<Entry> entries, long all) && entries.size() > maxEntries) {
      var first = new Held(entries.subList(0, maxEntries));
      items.addFirst(new Held(entries.subList(maxEntries, entries.size()), all - first.bytes()));
      item = first;
    }
    bytes -= item instanceof Held held ? held.bytes() : 0;
    return Optional.ofNullable(item);
  }

  private void load(Stored stored) {
    if (loading) {
      return;
    }
    loading = true;
    long begun = restarts;
    thread.run(
        () -> {
          List<Entry> entries = store.read(stored.from(), stored.through(), READ_BYTES);
          return () -> () -> loaded(entries);
        },
        () -> restarts == begun);
  }

  private void loaded(List<Entry> entries) {
    if (entries.isEmpty()) {
      return; // A leader's snapshot has replaced them, and will be restored.
    }
    loading = false;
    // The range may have grown meanwhile.
    var stored = (Stored) items.removeFirst();
    long next = entries.getLast().index() + 1;
    if (next <= stored.through()) {
      items.addFirst(new Stored(next, stored.through()));
    }
    items.addFirst(new Held(entries));
    bytes += bytes(entries.stream().filter(entry -> entry.index() <= recoveredIndex).toList());
    loaded.run();
  }

  /** Drops the entries, which a snapshot up to the index replaces, and keeps the reads. */
  void restartAfter(long index) {
    items.removeIf(item -> !(item instanceof Read));
    lastIndex = index;
    lastStoredIndex = 0;
    bytes = 0;
    loading = false;
    restarts++;
  }

  /** Drops everything. */
  void clear() {
    items.clear();
    restartAfter(0);
  }

  private static long bytes(List<Entry> entries) {
    long sum = 0;
    for (int i = 0; i < entries.size(); i++) {
      sum += RaftNode.heapBytes(entries.get(i));
    }
    return sum;
  }
}
