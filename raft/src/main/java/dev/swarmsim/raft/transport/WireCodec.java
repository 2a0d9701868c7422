package dev.swarmsim.raft.transport;

import io.netty.buffer.ByteBuf;

/**
 * Encodes and decodes messages.
 *
 * @param <M> message type
 */
public interface WireCodec<M> {
  /**
   * Returns about how many bytes {@link #encode} writes. The buffer grows if they are more, which
   * copies it and so costs throughput.
   */
  default int expectedBytes(M message) {
    return 256;
  }

  /** Appends the message to the buffer. */
  void encode(M message, ByteBuf out);

  /**
   * Decodes one message that fills the buffer.
   *
   * @throws CorruptFrameException if the bytes are invalid
   */
  M decode(ByteBuf in);

  /** Returns whether the message requires a reply, so that a timeout means an unreachable peer. */
  boolean awaitsReply(M message);
}
