package dev.swarmsim.raft.transport;

import java.util.ArrayDeque;
import java.util.Optional;

/**
 * Connection state machine for one peer: idle, connecting, connected or backing off. It has no
 * clock or socket; time is an argument.
 *
 * <p>A message uses the outgoing connection, or else an incoming one. Without either, the link
 * connects and queues the message. During back-off messages are dropped, because Raft retransmits
 * what it needs.
 *
 * @param <M> message type
 */
final class PeerLink<M> {
  private enum Phase {
    IDLE,
    CONNECTING,
    CONNECTED,
    BACKING_OFF
  }

  private enum Reach {
    UNKNOWN,
    REACHABLE,
    UNREACHABLE
  }

  private static final long NEVER = Long.MAX_VALUE;

  private final String peer;
  private final LinkConfig config;
  private final WireCodec<M> codec;
  private final Connection.Dialer<M> dialer;
  private final Transport.Listener<M> listener;
  private final TransportCounters counters;
  private final ArrayDeque<M> waiting = new ArrayDeque<>();

  private Phase phase = Phase.IDLE;
  private Reach reach = Reach.UNKNOWN;

  /** Not null while connecting or connected. */
  private Connection<M> dialled;

  private Connection<M> accepted;

  /** Connect deadline, or end of the back-off. */
  private long phaseEndsNanos;

  private long backOffNanos;
  private long replyDueNanos = NEVER;
  private String lastError;

  PeerLink(
      String peer,
      LinkConfig config,
      WireCodec<M> codec,
      Connection.Dialer<M> dialer,
      Transport.Listener<M> listener,
      TransportCounters counters) {
    this.peer = peer;
    this.config = config;
    this.codec = codec;
    this.dialer = dialer;
    this.listener = listener;
    this.counters = counters;
    this.backOffNanos = config.backOffMinNanos();
  }

  String peer() {
    return peer;
  }

  /** Returns the last connection error. */
  Optional<String> lastError() {
    return Optional.ofNullable(lastError);
  }

  /** Returns when {@link #tick} is next due; {@link Long#MAX_VALUE} for never. */
  long deadlineNanos() {
    return phase == Phase.CONNECTING ? Math.min(phaseEndsNanos, replyDueNanos) : replyDueNanos;
  }

  void send(long nowNanos, M message) {
    Connection<M> open = open();
    if (open != null) {
      write(nowNanos, open, message);
    } else if (phase == Phase.BACKING_OFF && nowNanos < phaseEndsNanos) {
      counters.droppedWhileBackingOff++;
    } else {
      enqueue(message);
      if (phase != Phase.CONNECTING) {
        connect(nowNanos);
      }
    }
  }

  private Connection<M> open() {
    return phase == Phase.CONNECTED ? dialled : accepted;
  }

  private void connect(long nowNanos) {
    phase = Phase.CONNECTING;
    phaseEndsNanos = nowNanos + config.connectNanos();
    dialled = dialer.to(peer);
    dialled.link = this;
    dialled.dial();
  }

  private void enqueue(M message) {
    if (waiting.size() == config.queueLimit()) {
      waiting.removeFirst();
      counters.droppedFromQueue++;
    }
    waiting.addLast(message);
  }

  private void write(long nowNanos, Connection<M> connection, M message) {
    long dueBefore = replyDueNanos;
    if (dueBefore == NEVER && codec.awaitsReply(message)) {
      // Set before writing: a failed write may close the connection and clear the deadline.
      replyDueNanos = nowNanos + config.answerNanos();
    }
    if (connection.write(new Frame.Payload<>(message))) {
      counters.sent++;
    } else {
      replyDueNanos = dueBefore;
      counters.droppedBySlowPeer++;
      listener.interrupted(peer);
    }
  }

  /** Handles the completed handshake of the outgoing connection. */
  void established(long nowNanos) {
    phase = Phase.CONNECTED;
    recordContact();
    flush(nowNanos);
  }

  /**
   * Adopts an incoming connection and drops the previous one, since the peer may have restarted.
   */
  void adopt(long nowNanos, Connection<M> connection) {
    if (accepted != null) {
      abandon(accepted);
    }
    accepted = connection;
    recordContact();
    flush(nowNanos);
  }

  /** Records traffic from the peer: resets the reply timeout and the back-off. */
  void recordContact() {
    replyDueNanos = NEVER;
    backOffNanos = config.backOffMinNanos();
    if (reach != Reach.REACHABLE) {
      reach = Reach.REACHABLE;
      listener.reachable(peer);
    }
  }

  private void flush(long nowNanos) {
    while (!waiting.isEmpty() && open() != null) {
      write(nowNanos, open(), waiting.removeFirst());
    }
  }

  /** Handles a closed connection or a failed attempt to connect. */
  void lost(long nowNanos, Connection<M> connection, String why) {
    boolean wasInUse = connection.equals(open());
    if (connection.equals(dialled)) {
      if (phase == Phase.CONNECTED) {
        counters.connectionsLost++;
      } else {
        counters.connectionsFailed++;
      }
      dialled = null;
      backOff(nowNanos);
    } else if (connection.equals(accepted)) {
      counters.connectionsLost++;
      accepted = null;
      if (dialled == null) {
        backOff(nowNanos);
      }
    } else {
      return;
    }
    lastError = why;
    if (dialled == null && accepted == null) {
      giveUp();
    } else if (wasInUse) {
      listener.interrupted(peer);
    }
  }

  private void backOff(long nowNanos) {
    phase = Phase.BACKING_OFF;
    phaseEndsNanos = nowNanos + backOffNanos;
    backOffNanos = Math.min(2 * backOffNanos, config.backOffMaxNanos());
  }

  private void giveUp() {
    replyDueNanos = NEVER;
    counters.droppedFromQueue += waiting.size();
    waiting.clear();
    if (reach != Reach.UNREACHABLE) {
      reach = Reach.UNREACHABLE;
      listener.unreachable(peer);
    }
  }

  /** Drops connections that have timed out. */
  void tick(long nowNanos) {
    if (phase == Phase.CONNECTING && nowNanos >= phaseEndsNanos) {
      drop(nowNanos, dialled, "the connection attempt timed out");
    }
    if (nowNanos >= replyDueNanos) {
      counters.answersMissed++;
      String why = "did not reply to a message in time";
      drop(nowNanos, accepted, why);
      drop(nowNanos, dialled, why);
    }
  }

  private void drop(long nowNanos, Connection<M> connection, String why) {
    if (connection != null) {
      abandon(connection);
      lost(nowNanos, connection, why);
    }
  }

  /** Closes all connections without notifying the listener. */
  void close() {
    waiting.clear();
    replyDueNanos = NEVER;
    phase = Phase.IDLE;
    if (dialled != null) {
      abandon(dialled);
      dialled = null;
    }
    if (accepted != null) {
      abandon(accepted);
      accepted = null;
    }
  }

  private static void abandon(Connection<?> connection) {
    connection.abandoned = true;
    connection.close();
  }
}
