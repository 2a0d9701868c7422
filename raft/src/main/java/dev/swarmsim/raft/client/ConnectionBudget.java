package dev.swarmsim.raft.client;

import java.util.LinkedHashSet;
import java.util.List;

/**
 * Shares the limits of a client port among its connections. Confined to the event loop.
 *
 * <p>Requests that the member executes end by themselves, so at their limit further ones wait.
 * Bytes that are <em>held</em> (incomplete requests, requests that wait, and unread responses) may
 * stay for as long as a client likes. At their limit, the connections that were idle longest are
 * closed. A {@link RaftClient} then reconnects and repeats its calls.
 */
final class ConnectionBudget {
  private static final long SMALL_SHARE_BYTES = 64 << 10;

  private final long maxBytes;
  private final int maxConnections;

  /** The one that was idle longest is first. */
  private final LinkedHashSet<ServedConnection> connections = new LinkedHashSet<>();

  private final LinkedHashSet<ServedConnection> waiting = new LinkedHashSet<>();
  private long executingBytes;
  private long heldBytes;
  private boolean resuming;

  ConnectionBudget(long maxBytes, int maxConnections) {
    this.maxBytes = maxBytes;
    this.maxConnections = maxConnections;
  }

  /** Returns the bytes at which one connection executes no further request. */
  long shareBytes() {
    return Math.min(4L << 20, maxBytes / 8);
  }

  /**
   * Returns the bytes of unsent responses at which one connection runs no further query. That is
   * less in a busy port, because the full shares of six connections would fill it.
   */
  long responseShareBytes() {
    return heldBytes < maxBytes / 4 ? shareBytes() : SMALL_SHARE_BYTES;
  }

  /** Returns the most that one message counts, so that a larger one can still pass. */
  long maxCountedBytes() {
    return maxBytes / 4;
  }

  void opened(ServedConnection connection) {
    if (connections.size() >= maxConnections) {
      connections.getFirst().close();
    }
    connections.add(connection);
  }

  /** Notes that a connection has received or sent bytes. */
  void active(ServedConnection connection) {
    if (connections.contains(connection)) {
      connections.addLast(connection);
    }
  }

  void closed(ServedConnection connection) {
    connections.remove(connection);
    waiting.remove(connection);
  }

  /** Closes the idlest quarter of the connections, so that the log can still open its files. */
  void shed() {
    for (int left = connections.size() / 4; left > 0 && !connections.isEmpty(); left--) {
      connections.getFirst().close();
    }
  }

  void closeAll() {
    List.copyOf(connections).forEach(ServedConnection::close);
  }

  /** Returns whether a request may begin. If not, the connection is resumed in its turn. */
  boolean mayExecute(ServedConnection connection) {
    if (hasRoom()) {
      return true;
    }
    waiting.add(connection);
    return false;
  }

  private boolean hasRoom() {
    return executingBytes < maxBytes / 4;
  }

  void executing(long bytes) {
    executingBytes += bytes;
  }

  void executed(long bytes) {
    executingBytes -= bytes;
    if (resuming) {
      return;
    }
    resuming = true;
    try {
      while (hasRoom() && !waiting.isEmpty()) {
        waiting.removeFirst().advance();
      }
    } finally {
      resuming = false;
    }
  }

  /** Adds to the held bytes, or subtracts a negative number. */
  void hold(long bytes) {
    heldBytes += bytes;
  }

  /** Closes connections until the held bytes fit. */
  void enforce() {
    while (heldBytes > maxBytes - maxBytes / 4) {
      connections.stream().filter(ServedConnection::holdsBytes).findFirst().orElseThrow().close();
    }
  }
}
