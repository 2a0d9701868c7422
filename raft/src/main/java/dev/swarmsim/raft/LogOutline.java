package dev.swarmsim.raft;

import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The terms and memberships of consecutive entries that are on disk and no longer in the heap. Its
 * size grows with elections and changes of membership, and not with commands.
 */
public final class LogOutline {
  private static final Entry.Payload OMITTED = new Entry.Noop();

  private final NavigableMap<Long, Entry> landmarks = new TreeMap<>();

  /** Adds an entry after all others. */
  public void add(Entry entry) {
    if (entry.payload() instanceof Entry.Membership) {
      landmarks.put(entry.index(), entry);
    } else if (landmarks.isEmpty() || landmarks.lastEntry().getValue().term() != entry.term()) {
      landmarks.put(entry.index(), new Entry(entry.index(), entry.term(), OMITTED));
    }
  }

  /** Returns the term of an entry that was added and not removed. */
  public long termAt(long index) {
    return landmarks.floorEntry(index).getValue().term();
  }

  /** Removes the entry at the index and all later ones. */
  public void truncateFrom(long index) {
    landmarks.tailMap(index, true).clear();
  }

  /** Removes the entries before the index, whose entry must have been added. */
  public void dropBefore(long index) {
    landmarks.putIfAbsent(index, new Entry(index, termAt(index), OMITTED));
    landmarks.headMap(index, false).clear();
  }

  /** Removes all entries. */
  public void clear() {
    landmarks.clear();
  }

  /** Returns the memberships, and the first entry of each term as a no-op, in order. */
  public List<Entry> landmarks() {
    return List.copyOf(landmarks.values());
  }
}
