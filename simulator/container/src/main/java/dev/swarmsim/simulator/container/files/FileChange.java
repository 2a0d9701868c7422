package dev.swarmsim.simulator.container.files;

/**
 * A change of one entry of a {@link FileLayer}.
 *
 * @param atNanos virtual time of the change
 * @param path the entry's path, with a trailing slash for a directory
 * @param text the text that is written or appended
 */
public record FileChange(long atNanos, Kind kind, String path, String text) {
  /** Type of change. */
  public enum Kind {
    WRITE,
    APPEND,
    DELETE
  }

  /** Returns the same change at another path. */
  public FileChange withPath(String other) {
    return new FileChange(atNanos, kind, other, text);
  }

  /** Returns the change as seen by a process that has already run at the time of the change. */
  public FileChange justAfter() {
    return new FileChange(atNanos + 1, kind, path, text);
  }
}
