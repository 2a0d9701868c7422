package dev.swarmsim.raft.transport;

/**
 * Delivers messages between nodes. It may lose a message, but never alters or misdelivers one.
 *
 * @param <M> message type
 */
public interface Transport<M> extends AutoCloseable {
  /**
   * Sends a message with best effort. Never blocks or throws for an unreachable, slow or unknown
   * peer, because Raft retransmits what it needs.
   *
   * @param to the peer's address
   */
  void send(String to, M message);

  /** Drops every connection and stops listening. Messages not yet sent are lost. */
  @Override
  void close();

  /** Receives messages and reachability changes on the transport's event loop. */
  interface Listener<M> {
    /** Called for a message from the node that listens on {@code from}. */
    void received(String from, M message);

    /** Called when a new or unreachable peer responds. */
    void reachable(String peer);

    /** Called when connecting to the peer fails or a reply times out. */
    void unreachable(String peer);

    /**
     * Called when messages to a peer may have been lost, although later ones can arrive: the
     * connection in use has closed while a second one remains, or a write was dropped. Raft needs
     * no such call, but a stream without retransmission does. It can run inside {@link #send}.
     */
    default void interrupted(String peer) {}

    /**
     * Called when this node rejects a connection.
     *
     * @param remote the peer's address if it is known, otherwise that of the connection
     */
    default void rejected(String remote, String reason) {}
  }
}
