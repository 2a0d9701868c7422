package dev.swarmsim.raft.transport;

/** Message and connection counters of one transport since its creation. */
public final class TransportCounters {
  long sent;
  long received;
  long droppedWhileBackingOff;
  long droppedFromQueue;
  long droppedBySlowPeer;
  long connectionsFailed;
  long connectionsLost;
  long answersMissed;
  long refused;

  TransportCounters() {}

  /** Messages written to a connection. */
  public long sent() {
    return sent;
  }

  /** Messages received. */
  public long received() {
    return received;
  }

  /** Messages dropped during the back-off after a failure. */
  public long droppedWhileBackingOff() {
    return droppedWhileBackingOff;
  }

  /** Queued messages dropped because connecting failed or the queue overflowed. */
  public long droppedFromQueue() {
    return droppedFromQueue;
  }

  /** Messages dropped because their peer does not read as fast as this node writes. */
  public long droppedBySlowPeer() {
    return droppedBySlowPeer;
  }

  /** Connection attempts that were rejected, timed out or reached the wrong peer. */
  public long connectionsFailed() {
    return connectionsFailed;
  }

  /** Established connections that closed unexpectedly. */
  public long connectionsLost() {
    return connectionsLost;
  }

  /** Reply timeouts. */
  public long answersMissed() {
    return answersMissed;
  }

  /** Connections that this node rejected. */
  public long refused() {
    return refused;
  }
}
