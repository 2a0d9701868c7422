package dev.swarmsim.raft.storage;

/** Thrown when a disk operation fails. The message has the operation, path and cause. */
public final class DiskException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String operation;
  private final String path;

  /**
   * Creates an exception with a textual reason.
   *
   * @param operation the failed operation, such as {@code sync}
   * @param path the affected file or directory
   * @param reason why it failed
   */
  public DiskException(String operation, String path, String reason) {
    super("disk: " + operation + " " + path + ": " + reason);
    this.operation = operation;
    this.path = path;
  }

  /** Creates an exception caused by a platform error. */
  public DiskException(String operation, String path, Throwable cause) {
    super("disk: " + operation + " " + path + ": " + cause, cause);
    this.operation = operation;
    this.path = path;
  }

  /** Returns the failed operation. */
  public String operation() {
    return operation;
  }

  /** Returns the affected path. */
  public String path() {
    return path;
  }
}
