package dev.swarmsim.raft;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;

/**
 * In-memory log of a member: the entries, the snapshot before them, and the durable, commit and
 * applied indexes. Independent of the current term and of other members.
 *
 * <p>A host with a disk may evict the oldest entries after the snapshot. They are still part of the
 * log, but only their terms and memberships are known here.
 */
final class RaftLog implements LogView {
  /** Term returned for an index outside the log. */
  static final long UNKNOWN_TERM = -1;

  /** Approximate overhead of an entry in a message, excluding its command. */
  private static final int ENTRY_BYTES = 16;

  /** Heap that an entry takes besides its command. */
  static final int ENTRY_HEAP_BYTES = 100;

  private final EntryBuffer entries;

  /** The entries between {@link #base} and {@link #entries}. */
  private final LogOutline evicted = new LogOutline();

  private final ConfigurationHistory memberships;
  private final DurableTail durable;

  /** Position just before the first retained entry. */
  private LogPosition base;

  private Optional<Snapshot> snapshot;
  private Optional<Snapshot> toRestore;
  private long commitIndex;
  private long appliedIndex;

  RaftLog(DurableState found) {
    this(found, List.of());
  }

  /** Creates a log whose first entries are evicted, unless there are no landmarks. */
  RaftLog(DurableState found, List<Entry> landmarks) {
    snapshot = found.snapshot();
    toRestore = snapshot;
    base = snapshot.map(Snapshot::last).orElse(LogPosition.ORIGIN);
    entries =
        new EntryBuffer(
            landmarks.isEmpty() ? base.index() + 1 : found.entries().getFirst().index());
    memberships =
        new ConfigurationHistory(
            base.index(), snapshot.map(Snapshot::configuration).orElse(Configuration.EMPTY));
    for (Entry landmark : landmarks) {
      evicted.add(landmark);
      trackMembership(landmark);
    }
    load(found.entries());
    durable = new DurableTail(lastIndex());
    commitIndex = Math.max(base.index(), Math.min(found.hardState().commit(), lastIndex()));
  }

  @Override
  public long firstIndex() {
    return base.index() + 1;
  }

  long firstCachedIndex() {
    return entries.firstIndex();
  }

  long cachedBytes() {
    return heapBytes(entries.firstIndex(), lastIndex());
  }

  long unappliedBytes() {
    return heapBytes(Math.max(appliedIndex + 1, entries.firstIndex()), lastIndex());
  }

  @Override
  public long lastIndex() {
    return entries.lastIndex();
  }

  @Override
  public LogPosition last() {
    return position(lastIndex());
  }

  @Override
  public long durableIndex() {
    return durable.index();
  }

  @Override
  public long commitIndex() {
    return commitIndex;
  }

  @Override
  public long appliedIndex() {
    return appliedIndex;
  }

  @Override
  public long termAt(long index) {
    if (index == base.index()) {
      return base.term();
    }
    if (entries.holds(index)) {
      return entries.get(index).term();
    }
    return index > base.index() && index < entries.firstIndex()
        ? evicted.termAt(index)
        : UNKNOWN_TERM;
  }

  @Override
  public Entry entryAt(long index) {
    return entries.get(index);
  }

  @Override
  public LogPosition snapshotPosition() {
    return snapshot.map(Snapshot::last).orElse(LogPosition.ORIGIN);
  }

  Optional<Snapshot> snapshot() {
    return snapshot;
  }

  /** Returns the latest membership in the log. */
  Configuration configuration() {
    return memberships.latest();
  }

  /** Returns the latest membership that is known to be committed. */
  Configuration committedConfiguration() {
    return memberships.at(commitIndex);
  }

  /** Returns whether the latest membership is committed. */
  boolean configurationCommitted() {
    return memberships.latestIndex() <= commitIndex;
  }

  /** Returns the position at an index, which must be within the log. */
  LogPosition position(long index) {
    long term = termAt(index);
    if (term == UNKNOWN_TERM) {
      throw new IllegalArgumentException(
          "no term for index %d: the log begins after %s and ends at %d"
              .formatted(index, base, lastIndex()));
    }
    return new LogPosition(index, term);
  }

  /**
   * Returns the last position at or before {@code index} whose term is at most {@code term}. No
   * later entry can match a log that has {@code term} at {@code index} (§5.3, fast back-off).
   */
  LogPosition lastThatMayAgree(long index, long term) {
    long at = Math.min(index, lastIndex());
    while (at > base.index() && termAt(at) > term) {
      at--;
    }
    return at < base.index() ? new LogPosition(at, 0) : position(at);
  }

  /**
   * Loads the recovered entries that follow the snapshot. Stops at the first entry that conflicts
   * with it: the rest belongs to a log that the snapshot replaced.
   */
  private void load(List<Entry> found) {
    for (Entry entry : found) {
      if (entry.index() == base.index() && entry.term() != base.term()) {
        return;
      }
      if (entry.index() > base.index()) {
        if (entry.term() < last().term()) {
          return;
        }
        if (entry.index() != lastIndex() + 1) {
          throw new IllegalArgumentException(
              "cannot start: the recovered log has entry %d, but not entry %d before it"
                  .formatted(entry.index(), lastIndex() + 1));
        }
        append(entry);
      }
    }
  }

  void append(Entry entry) {
    entries.append(entry);
    trackMembership(entry);
  }

  private void trackMembership(Entry entry) {
    if (entry.payload() instanceof Entry.Membership(Configuration configuration)) {
      memberships.appended(entry.index(), configuration);
    }
  }

  /**
   * Truncates the end of the log.
   *
   * @param index the first entry to remove
   * @param membershipsFrom the index from which configurations are rolled back
   */
  void truncateFrom(long index, long membershipsFrom) {
    if (index <= commitIndex) {
      throw new IllegalStateException(
          "would truncate from " + index + " though " + commitIndex + " is committed");
    }
    entries.truncateFrom(index);
    memberships.truncatedFrom(membershipsFrom);
    durable.truncatedFrom(index);
  }

  /** Moves the commit index forward, never back and never past the end. */
  void commitTo(long index) {
    commitIndex = Math.max(commitIndex, Math.min(index, lastIndex()));
  }

  /** Records a write in flight that covers entries up to the index. */
  void writing(long number, long lastIndexWritten) {
    durable.writing(number, lastIndexWritten);
  }

  void persisted(long number) {
    durable.persisted(number);
  }

  /**
   * Replaces the whole log with a received snapshot, which is restored once its write is durable.
   */
  void install(Snapshot received) {
    snapshot = Optional.of(received);
    toRestore = snapshot;
    base = received.last();
    entries.restartAt(base.index() + 1);
    evicted.clear();
    memberships.restartAt(base.index(), received.configuration());
    durable.truncatedFrom(1);
    commitIndex = base.index();
  }

  /** Stores the application's snapshot and drops the entries it covers, except the most recent. */
  Snapshot compact(long index, ByteString data, int entriesKept) {
    Snapshot taken = new Snapshot(position(index), memberships.at(index), data);
    snapshot = Optional.of(taken);
    // The disk keeps no entry that a snapshot covers, so evicted ones cannot be kept.
    dropThrough(Math.max(index - entriesKept, Math.min(index, entries.firstIndex() - 1)));
    return taken;
  }

  private void dropThrough(long index) {
    if (index < firstIndex()) {
      return;
    }
    base = position(index);
    memberships.compactedThrough(index);
    if (index + 1 < entries.firstIndex()) {
      evicted.dropBefore(index + 1);
    } else {
      evicted.clear();
      entries.dropThrough(index);
    }
  }

  /** Removes the oldest applied entries from the heap, up to an index, until the rest fit. */
  void evict(long maxBytes, long through) {
    long last = Math.min(through, appliedIndex);
    while (cachedBytes() > maxBytes && entries.firstIndex() <= last) {
      Entry oldest = entries.get(entries.firstIndex());
      if (oldest.index() <= snapshotPosition().index()) {
        dropThrough(oldest.index());
      } else {
        evicted.add(oldest);
        entries.dropThrough(oldest.index());
      }
    }
  }

  /** Returns whether the application still has to restore a snapshot. */
  boolean restorePending() {
    return toRestore.isPresent();
  }

  /** Returns and clears the pending snapshot once it is durable. No entry is applied before it. */
  Optional<Snapshot> takeRestorable() {
    if (toRestore.isEmpty() || durable.index() < toRestore.get().last().index()) {
      return Optional.empty();
    }
    Optional<Snapshot> restored = toRestore;
    toRestore = Optional.empty();
    appliedIndex = restored.get().last().index();
    return restored;
  }

  /**
   * Returns the unapplied entries that are committed and locally durable, and marks them applied.
   * It omits those that were evicted at the start.
   */
  List<Entry> takeApplicable() {
    long upTo = Math.min(commitIndex, durable.index());
    if (toRestore.isPresent() || upTo <= appliedIndex) {
      return List.of();
    }
    long from = Math.max(appliedIndex + 1, entries.firstIndex());
    List<Entry> applicable = entries.slice(from, upTo);
    appliedIndex = upTo;
    return applicable;
  }

  /** Returns the entries in an inclusive index range. */
  List<Entry> slice(long from, long to) {
    return entries.slice(from, to);
  }

  /**
   * Returns entries starting at {@code from}, up to {@code maxBytes}; at least one if any exists.
   */
  List<Entry> batch(long from, int maxBytes) {
    long to = Math.min(from, lastIndex());
    while (to < lastIndex() && messageBytes(from, to + 1) <= maxBytes) {
      to++;
    }
    return entries.slice(from, to);
  }

  /**
   * Returns whether the entries starting at {@code from} reach the given size. True for compacted
   * and evicted entries, which the host sends.
   */
  boolean hasBytes(long from, long minBytes) {
    return from < entries.firstIndex() || messageBytes(from, lastIndex()) >= minBytes;
  }

  /** Returns the size of the commands in an inclusive range of entries that are in the heap. */
  long commandBytes(long from, long through) {
    return entries.commandBytes(from, through);
  }

  private long messageBytes(long from, long through) {
    return commandBytes(from, through) + (through + 1 - from) * ENTRY_BYTES;
  }

  private long heapBytes(long from, long through) {
    return commandBytes(from, through) + (through + 1 - from) * ENTRY_HEAP_BYTES;
  }

  static long heapBytes(Entry entry) {
    return (long) ENTRY_HEAP_BYTES + bytes(entry);
  }

  /** Returns the size of an entry's command, or 0 if it has none. */
  static int bytes(Entry entry) {
    return entry.payload() instanceof Entry.Command(var data) ? data.size() : 0;
  }
}
