package dev.swarmsim.simulator.base.archive;

/** An archive or a file's content is malformed or exceeds a limit. The message is for users. */
public final class ArchiveException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public ArchiveException(String message) {
    super(message);
  }

  ArchiveException(String message, Throwable cause) {
    super(message, cause);
  }
}
