package dev.swarmsim.raft.host;

import dev.swarmsim.raft.storage.Disk;
import java.nio.file.Path;

/** Where a member stores its term, vote, log and snapshots. */
public sealed interface Storage {
  /**
   * No persistence: a stopped member loses its vote and log and must not restart with the same id.
   * For tests and benchmarks.
   */
  record Memory() implements Storage {}

  /**
   * Files in a directory, which is created if missing and locked by this process. Votes and entries
   * are synced before they are acknowledged.
   */
  record Files(Path directory) implements Storage {}

  /** A disk supplied by the caller. Closing the member closes it. */
  record OnDisk(Disk disk) implements Storage {}
}
