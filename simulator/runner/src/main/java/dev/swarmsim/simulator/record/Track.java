package dev.swarmsim.simulator.record;

import java.util.Optional;

/** Read access to a trace: all of its checkpoints, and the retained records at its end. */
public interface Track {
  /** Number of records between checkpoints. */
  int EVERY = 1024;

  /** Returns the number of records that the run produced. */
  long length();

  /** Returns the hash over all records. */
  long hash();

  /** Returns the number of checkpoints: {@link #length} divided by {@link #EVERY}, rounded down. */
  int checkpoints();

  /**
   * Returns the hash at a checkpoint.
   *
   * @param index from 0; the hash is that after {@code (index + 1) * EVERY} records
   */
  long checkpoint(int index);

  /** Returns the number of the first retained record; {@code length() + 1} if there is none. */
  long firstKept();

  /** Returns a record by number; empty if it was not retained or does not exist. */
  Optional<TraceRecord> at(long number);
}
