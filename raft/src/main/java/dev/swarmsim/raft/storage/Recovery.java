package dev.swarmsim.raft.storage;

import java.util.List;
import java.util.Optional;

/**
 * Summary of a log recovery.
 *
 * @param segments number of replayed segments
 * @param records number of replayed records
 * @param cutBytes bytes truncated from a torn tail; 0 if the log ended cleanly
 * @param cutFile the truncated file
 * @param removed names of the deleted files that a crash had left behind
 */
public record Recovery(
    int segments, long records, long cutBytes, Optional<String> cutFile, List<String> removed) {
  public Recovery {
    removed = List.copyOf(removed);
  }
}
