package dev.swarmsim.raft.transport;

/** Thrown when a message exceeds the frame size limit. The message is not sent. */
public final class FrameTooLargeException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  FrameTooLargeException(int bytes, int maxBytes) {
    super(
        "a message of %d bytes does not fit into a frame of at most %d bytes; send it in pieces"
            .formatted(bytes, maxBytes));
  }
}
