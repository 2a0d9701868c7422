package dev.swarmsim.kubernetes.etcd;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.object.TreeSizes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A map in which every change has a revision, with the changes since the last compaction.
 *
 * <p>In etcd, the writes of one transaction share a revision. Here each has its own, so that a
 * resource version identifies one event.
 */
public final class RevisionStore {
  private final Map<String, StoreChange> current = new LinkedHashMap<>();
  private final RecentChanges<StoreChange> history = new RecentChanges<>();
  private final StoreSpace space;
  private long revision;
  private boolean alarmed;

  /** Creates an empty store at revision 1, as etcd does. */
  public RevisionStore() {
    this(1, List.of(), List.of(), false);
  }

  /** Restores a store from a snapshot, which has only the sizes of the history. */
  RevisionStore(long revision, List<StoreChange> entries, List<Long> obsolete, boolean alarmed) {
    this.revision = revision;
    this.alarmed = alarmed;
    this.space = new StoreSpace(entries, obsolete);
    entries.forEach(entry -> current.put(entry.key(), entry));
  }

  public long revision() {
    return revision;
  }

  /** Returns a copy with a higher revision and no history, as {@code --bump-revision} makes it. */
  public RevisionStore bumped(long amount) {
    return new RevisionStore(revision + amount, entries(), List.of(), alarmed);
  }

  public int size() {
    return current.size();
  }

  /** Returns the space of its values, and of their versions since the last compaction. */
  public long usedBytes() {
    return space.usedBytes();
  }

  StoreSpace space() {
    return space;
  }

  /** Returns whether the alarm NOSPACE is raised. */
  public boolean isAlarmed() {
    return alarmed;
  }

  /** Returns whether the alarm forbids a transaction. */
  public boolean forbids(StoreTransaction transaction) {
    return alarmed && transaction.costBytes() > 0;
  }

  /** Returns a copy of the last change of each key that exists, oldest key first. */
  public List<StoreChange> entries() {
    return List.copyOf(current.values());
  }

  /** Returns the value of a key if its last change has a revision; otherwise null. */
  Tree valueAt(String key, long expected) {
    StoreChange last = expected == 0 ? null : current.get(key);
    return last != null && last.revision() == expected ? last.value() : null;
  }

  /** Returns the size of what a transaction has and this store lacks. */
  public long addedBytes(StoreTransaction transaction) {
    return transaction.puts().stream()
        .mapToLong(put -> TreeSizes.notSharedWith(put.value(), valueAt(put.key(), put.expected())))
        .sum();
  }

  /**
   * Applies a transaction. Returns false, and changes nothing, if the alarm forbids it or one of
   * its keys has changed.
   */
  public boolean apply(StoreTransaction transaction) {
    if (forbids(transaction)) {
      return false;
    }
    for (StoreTransaction.Put put : transaction.puts()) {
      StoreChange last = current.get(put.key());
      if ((last == null ? 0 : last.revision()) != put.expected()) {
        return false;
      }
    }
    // Trimmed first, since the caller reads the changes of this transaction, however large.
    history.trim(Math.max(0, revision - transaction.compactTo()));
    for (StoreTransaction.Put put : transaction.puts()) {
      var change = new StoreChange(put.key(), ++revision, put.value());
      history.add(change, valueAt(put.key(), put.expected()), put.value());
      space.written(put);
      current.compute(put.key(), (_, _) -> put.value() == null ? null : change);
    }
    alarmed =
        switch (transaction.purpose()) {
          case RAISE_ALARM -> true;
          case DISARM -> false;
          case REQUEST, COMPACT -> alarmed;
        };
    space.compact(revision - transaction.compactTo());
    return true;
  }

  private long compacted() {
    return revision - history.size();
  }

  /**
   * Returns the changes after a revision; empty if they have been compacted, or it is in the
   * future.
   */
  public Optional<List<StoreChange>> since(long after) {
    if (after < compacted() || after > revision) {
      return Optional.empty();
    }
    var changes = new ArrayList<StoreChange>((int) (revision - after));
    for (int i = (int) (after - compacted()); i < history.size(); i++) {
      changes.add(history.get(i));
    }
    return Optional.of(changes);
  }
}
