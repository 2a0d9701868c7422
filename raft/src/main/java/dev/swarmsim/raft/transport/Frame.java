package dev.swarmsim.raft.transport;

/**
 * Unit of data on a connection. Each side first sends a {@link Hello} or a {@link Refusal}.
 *
 * @param <M> message type
 */
public sealed interface Frame<M> {
  /**
   * Handshake frame. The connecting side sends it first.
   *
   * @param version the sender's protocol version
   * @param cluster the sender's cluster, which must match the receiver's
   * @param address the sender's listen address, as known to its peers
   */
  record Hello<M>(int version, String cluster, String address) implements Frame<M> {
    /** The current protocol version. */
    public static final int VERSION = 1;
  }

  /** Last frame of a rejected connection, with a readable reason. */
  record Refusal<M>(String reason) implements Frame<M> {}

  /** A message. */
  record Payload<M>(M message) implements Frame<M> {}
}
