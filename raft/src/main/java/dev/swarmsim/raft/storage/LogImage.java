package dev.swarmsim.raft.storage;

import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.HardState;
import dev.swarmsim.raft.LogOutline;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.raft.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * In-memory state that results from the records so far. Writing and recovery share this class, so
 * they interpret records identically.
 *
 * <p>With {@link StoredEntries}, it evicts committed entries that exceed a size, and reads them
 * again if a checkpoint needs them.
 */
final class LogImage {
  private HardState hardState = HardState.INITIAL;
  private LogPosition snapshot = LogPosition.ORIGIN;
  private final List<Entry> tail = new ArrayList<>();
  private final Optional<StoredEntries> stored;
  private final long cacheBytes;

  /** The entries between the snapshot and the tail. */
  private final LogOutline evicted = new LogOutline();

  private long tailIndex = 1;
  private long tailBytes;

  /** Creates an empty image; a cache of {@link Long#MAX_VALUE} bytes keeps all entries. */
  LogImage(Disk disk, String directory, long cacheBytes) {
    this.cacheBytes = cacheBytes;
    this.stored =
        cacheBytes == Long.MAX_VALUE
            ? Optional.empty()
            : Optional.of(new StoredEntries(disk, directory));
  }

  Optional<StoredEntries> stored() {
    return stored;
  }

  List<Entry> landmarks() {
    return evicted.landmarks();
  }

  /** Evicts entries if the cache is full, but never the last committed one. All must be written. */
  void evict() {
    if (tailBytes <= cacheBytes) {
      return;
    }
    long end = Math.min(hardState.commit(), lastIndex());
    int count = 0;
    // Down to half, because each call moves the rest of the list.
    while (tailBytes > cacheBytes / 2 && tailIndex + count < end) {
      Entry entry = tail.get(count++);
      evicted.add(entry);
      tailBytes -= RaftNode.heapBytes(entry);
    }
    tail.subList(0, count).clear();
    tailIndex += count;
  }

  /** Returns the position of the snapshot before the entries, or the origin if there is none. */
  LogPosition snapshot() {
    return snapshot;
  }

  HardState hardState() {
    return hardState;
  }

  /** Returns the position of the last entry, which is never evicted, or else of the snapshot. */
  LogPosition last() {
    return tail.isEmpty() ? snapshot : tail.getLast().position();
  }

  /** Returns the index of the last entry, or the snapshot's if there is none. */
  long lastIndex() {
    return tailIndex - 1 + tail.size();
  }

  /**
   * Applies a write.
   *
   * @throws IllegalArgumentException if it does not continue the log; the state is then unchanged
   */
  void apply(Effect.Persist persist) {
    Optional<LogPosition> position =
        persist.snapshot().isEmpty()
            ? Optional.empty()
            : Optional.of(persist.snapshot().get().last());
    check(position, persist.entries());
    apply(persist.hardState(), position, persist.entries());
  }

  /**
   * Applies a recovered record.
   *
   * @throws IllegalArgumentException if it does not continue the log
   */
  void apply(RecordBody record) {
    check(record.snapshot(), record.entries());
    apply(record.hardState(), record.snapshot(), record.entries());
  }

  /** Returns a record with the full state, which makes earlier segments unnecessary. */
  RecordBody checkpoint() {
    return new RecordBody(
        Optional.of(hardState), entriesAfter(snapshot.index()), Optional.of(snapshot));
  }

  /** Returns a record with the full state after a snapshot of an entry that the log holds. */
  RecordBody provisionalCheckpoint(LogPosition last) {
    List<Entry> after = entriesAfter(last.index());
    return new RecordBody(Optional.of(hardState), after, Optional.empty(), Optional.of(last));
  }

  private List<Entry> entriesAfter(long index) {
    if (index + 1 >= tailIndex) {
      return tail.subList((int) (index + 1 - tailIndex), tail.size());
    }
    var all = new ArrayList<>(stored.orElseThrow().read(index + 1, tailIndex - 1, Long.MAX_VALUE));
    all.addAll(tail);
    return all;
  }

  /** Returns the state, without the evicted entries. */
  DurableState state(Optional<Snapshot> loaded) {
    return new DurableState(hardState, loaded, tail);
  }

  private void apply(
      Optional<HardState> newState, Optional<LogPosition> newSnapshot, List<Entry> entries) {
    hardState = newState.orElse(hardState);
    if (newSnapshot.isPresent()) {
      startFrom(newSnapshot.get());
    }
    if (!entries.isEmpty()) {
      dropFrom(entries.get(0).index());
      for (int i = 0; i < entries.size(); i++) {
        tail.add(entries.get(i));
        tailBytes += RaftNode.heapBytes(entries.get(i));
      }
    }
  }

  private void startFrom(LogPosition last) {
    // Keep the entries after the snapshot only if the log matches its last entry (§7); otherwise
    // they belong to a diverged history.
    boolean matches = holds(last);
    if (matches && last.index() + 1 < tailIndex) {
      evicted.dropBefore(last.index() + 1);
    } else {
      tail.subList(0, matches ? (int) (last.index() + 1 - tailIndex) : tail.size()).clear();
      // The few entries that remain are cheaper to count than the many old ones.
      tailBytes = heapBytes(tail);
      evicted.clear();
      tailIndex = last.index() + 1;
    }
    snapshot = last;
    stored.ifPresent(entries -> entries.dropThrough(last.index()));
  }

  private void dropFrom(long index) {
    if (index <= lastIndex()) {
      List<Entry> removed = tail.subList((int) Math.max(0, index - tailIndex), tail.size());
      tailBytes -= heapBytes(removed);
      removed.clear();
      // A provisional checkpoint repeats entries, which may be evicted.
      evicted.truncateFrom(index);
      tailIndex = Math.min(tailIndex, index);
    }
  }

  private static long heapBytes(List<Entry> entries) {
    long sum = 0;
    for (int i = 0; i < entries.size(); i++) {
      sum += RaftNode.heapBytes(entries.get(i));
    }
    return sum;
  }

  private void check(Optional<LogPosition> newSnapshot, List<Entry> entries) {
    LogPosition start = newSnapshot.orElse(snapshot);
    if (start.index() < snapshot.index()) {
      throw new IllegalArgumentException(
          "the snapshot of " + start + " is older than the one in use, of " + snapshot);
    }
    if (entries.isEmpty()) {
      return;
    }
    long first = entries.get(0).index();
    long last = holds(start) ? lastIndex() : start.index();
    if (first <= start.index() || first > last + 1) {
      throw new IllegalArgumentException(
          "entry %d does not continue a log from %d to %d"
              .formatted(first, start.index() + 1, last));
    }
    for (int i = 1; i < entries.size(); i++) {
      if (entries.get(i).index() != first + i) {
        throw new IllegalArgumentException(
            "entry %d follows entry %d"
                .formatted(entries.get(i).index(), entries.get(i - 1).index()));
      }
    }
  }

  /** Returns whether the position is that of an entry or of the snapshot. */
  boolean holds(LogPosition position) {
    if (position.equals(snapshot)) {
      return true;
    }
    long index = position.index();
    if (index <= snapshot.index() || index > lastIndex()) {
      return false;
    }
    return position.term()
        == (index < tailIndex ? evicted.termAt(index) : tail.get((int) (index - tailIndex)).term());
  }
}
