package dev.swarmsim.raft;

/** Read-only view of a member's log. It reflects later steps of the member. */
public interface LogView {
  /** Returns the index of the first retained entry; earlier entries are in the snapshot. */
  long firstIndex();

  /** Returns the index of the last entry, else the snapshot's last index, else 0. */
  long lastIndex();

  /** Returns the end of the log, durable or not. */
  LogPosition last();

  /** Returns the last index that is durable on this member's disk. */
  long durableIndex();

  /** Returns the highest index this member knows to be committed. */
  long commitIndex();

  /** Returns the highest index passed to the application. */
  long appliedIndex();

  /** Returns the term of an entry, or -1 if it was compacted or does not exist yet. */
  long termAt(long index);

  /**
   * Returns the entry at that index.
   *
   * @throws IllegalArgumentException if the log does not hold it, or its host has evicted it
   */
  Entry entryAt(long index);

  /** Returns the last position in the latest snapshot, or the origin if there is none. */
  LogPosition snapshotPosition();
}
