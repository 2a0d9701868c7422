package dev.swarmsim.simulator.run.inspect;

import java.util.List;

/**
 * Snapshot of a disk.
 *
 * @param bytes total size of its files
 * @param unsynced bytes that a crash would lose now
 * @param syncs number of successful syncs
 * @param files its files, sorted by path
 */
public record DiskPage(long bytes, long unsynced, long syncs, List<FilePage> files) {
  public DiskPage {
    files = List.copyOf(files);
  }

  /** A file's path, length, and the bytes that a crash would lose now. */
  public record FilePage(String path, long bytes, long unsynced) {}
}
