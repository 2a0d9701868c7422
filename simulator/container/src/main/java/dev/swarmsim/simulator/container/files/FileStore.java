package dev.swarmsim.simulator.container.files;

import dev.swarmsim.simulator.base.gap.Gap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;

/**
 * File contents by absolute path. A directory exists if it contains something or has an entry of
 * its own, whose path ends with a slash.
 */
public interface FileStore {
  /** Applies a change. Missing parent directories are implied. */
  void apply(FileChange change);

  /** Returns the content of a regular file. */
  Optional<String> text(String path);

  boolean isFile(String path);

  /** Returns whether there is an entry at or below a path. */
  boolean has(String root);

  /** Returns the sorted paths of the entries at or below a path. */
  List<String> paths(String root);

  /** Returns a copy of the entries at or below a path. */
  SortedMap<String, String> snapshot(String root);

  /** Like {@link #snapshot}, for entries that are written elsewhere and then removed here. */
  default SortedMap<String, String> moving(String root) {
    return snapshot(root);
  }

  /** Returns the virtual time of the last change of a file or directory, if that is known. */
  default OptionalLong modifiedNanos(String path) {
    return OptionalLong.empty();
  }

  /** Sets that time, as for a file that was moved. */
  default void modifiedNanos(String path, long timeNanos) {}

  /** Returns a gap if the real path may have more content, because a program was not run. */
  default Optional<Gap> gap(String path) {
    return Optional.empty();
  }

  /** Records such a gap for a file, until the file is overwritten. */
  default void mark(String path, Gap gap) {}

  /** Returns whether a real directory has no other entries than those of {@link #paths}. */
  default boolean listsAll(String directory) {
    return true;
  }
}
