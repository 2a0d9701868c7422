package dev.swarmsim.raft.storage;

/**
 * Thrown when a log has damage that a crash cannot explain. The member must not start: votes or
 * acknowledged entries may be missing, and guessing could violate safety.
 *
 * <p>The simulated {@code docker swarm init} prints the message, so rewording it changes trace
 * hashes.
 */
public final class CorruptLogException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String path;
  private final long offset;

  CorruptLogException(String path, long offset, String problem) {
    super(
        path
            + ": byte "
            + offset
            + ": "
            + problem
            + "; keep the directory for inspection, remove this member from its group and let it"
            + " join again with an empty directory");
    this.path = path;
    this.offset = offset;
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
