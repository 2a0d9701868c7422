package dev.swarmsim.raft.transport;

/** Thrown for an invalid incoming frame. The frame is discarded and its connection closed. */
public final class CorruptFrameException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public CorruptFrameException(String message, Throwable cause) {
    super(message, cause);
  }

  public CorruptFrameException(String message) {
    super(message);
  }
}
