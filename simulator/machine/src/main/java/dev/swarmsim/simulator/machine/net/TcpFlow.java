package dev.swarmsim.simulator.machine.net;

import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;

/**
 * One direction of a TCP connection, which delivers flushes in order and stalls them during a
 * partition. A slow link delays them. Nothing is lost from the middle of the stream.
 */
final class TcpFlow {
  /** TCP control segments, which have no payload. */
  private enum Mark {
    /** The last step of the dialler's handshake. */
    OPENING,
    /** The sender closed. */
    FIN,
    /** The sender aborted the connection or has no record of it. */
    RST
  }

  private final SimNetwork network;
  private final SimConnection connection;
  private final Link link;
  private final Host target;
  private final boolean towardsAcceptor;
  private final ArrayDeque<Object> stalled = new ArrayDeque<>();
  private long lastArrivalNanos;

  TcpFlow(
      SimNetwork network,
      SimConnection connection,
      Link link,
      Host target,
      boolean towardsAcceptor) {
    this.network = network;
    this.connection = connection;
    this.link = link;
    this.target = target;
    this.towardsAcceptor = towardsAcceptor;
  }

  Link link() {
    return link;
  }

  void send(Object payload) {
    arriveAfter(link.drawDelay(network.queue().nowNanos()), payload);
  }

  void sendOpening() {
    send(Mark.OPENING);
  }

  void sendEnd() {
    send(Mark.FIN);
  }

  /** Sends a reset. It is never retransmitted, so a blocked link drops it. */
  void sendReset() {
    if (!blocked()) {
      send(Mark.RST);
    }
  }

  private boolean blocked() {
    return link.blocked || connection.filtered(false);
  }

  private void arriveAfter(long delayNanos, Object payload) {
    // A stream preserves order: never arrive before an earlier flush.
    lastArrivalNanos = Math.max(network.queue().nowNanos() + delayNanos, lastArrivalNanos);
    network.queue().at(lastArrivalNanos, new Arrival(this, payload)).endsTransit();
  }

  // Not a lambda: until the optimising compiler has run, capturing one costs a call into the JVM.
  private record Arrival(TcpFlow flow, Object payload) implements Runnable {
    @Override
    public void run() {
      flow.arrive(payload);
    }
  }

  private void arrive(Object payload) {
    if (connection.reset()) {
      lose(payload);
    } else if (link.blocked || !target.up || !stalled.isEmpty() || connection.filtered(true)) {
      stall(payload);
    } else {
      deliver(payload);
    }
  }

  private void stall(Object payload) {
    if (payload == Mark.RST) {
      return;
    }
    link.stalled++;
    stalled.addLast(payload);
  }

  /** Retransmits stalled flushes if the link is open and the destination is up. */
  void release() {
    if (stalled.isEmpty() || blocked() || !target.up) {
      return;
    }
    long arrival = Math.max(network.queue().nowNanos() + link.drawRetransmit(), lastArrivalNanos);
    lastArrivalNanos = arrival;
    network.queue().at(arrival, this::deliverStalled).endsTransit();
  }

  private void deliverStalled() {
    if (connection.reset()) {
      discardStalled();
      return;
    }
    while (!stalled.isEmpty() && !blocked() && target.up) {
      deliver(stalled.removeFirst());
    }
  }

  private void deliver(Object payload) {
    if (payload instanceof Mark mark) {
      switch (mark) {
        case OPENING -> connection.accept();
        case FIN -> connection.end(towardsAcceptor, "the other side closed the connection");
        case RST -> connection.end(towardsAcceptor, "connection reset by peer");
      }
    } else if (connection.receives(towardsAcceptor)) {
      link.delivered++;
      network.notifyDelivered(link, payload);
      connection.deliver(towardsAcceptor, payload);
    } else {
      lose(payload);
      connection.replyWithReset(towardsAcceptor);
    }
  }

  private void lose(Object payload) {
    if (!(payload instanceof Mark)) {
      link.lost++;
      release(payload);
    }
  }

  /** Frees a payload that is not delivered. The direct wire's objects need nothing of Netty. */
  static void release(Object payload) {
    if (payload instanceof ByteBuf bytes) {
      bytes.release();
    }
  }

  void discardStalled() {
    while (!stalled.isEmpty()) {
      lose(stalled.removeFirst());
    }
  }
}
