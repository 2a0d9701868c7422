package dev.swarmsim.raft.storage;

/**
 * Thrown when a log has damage that a crash cannot explain. The member must not start: votes or
 * acknowledged entries may be missing, and guessing could violate safety.
 */
public final class CorruptLogException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String path;
  private final long offset;

  CorruptLogException(String path, long offset, String problem) {
    this(path, offset, problem, "");
  }

  private CorruptLogException(String path, long offset, String problem, String firstRemedy) {
    super(
        path
            + ": byte "
            + offset
            + ": "
            + problem
            + "; "
            + firstRemedy
            + "keep the directory for inspection, remove this member from its group and let it"
            + " join again with an empty directory");
    this.path = path;
    this.offset = offset;
  }

  /** Returns the error for intact files that are not one whole log, as after a faulty restore. */
  static CorruptLogException wrongFiles(String path, String problem) {
    return new CorruptLogException(
        path,
        0,
        problem,
        "if you have a complete and current copy of this member's files, restore it into an empty"
            + " directory; otherwise ");
  }

  /** Returns the corrupt or missing file. */
  public String path() {
    return path;
  }

  /** Returns the byte offset of the damage. */
  public long offset() {
    return offset;
  }
}
