package dev.swarmsim.simulator.machine.net;

import java.util.List;

/** A simulated TCP connection between two hosts. */
final class SimConnection {
  private final SimNetwork network;
  private final long id;
  private final SimAddress diallerAddress;
  private final SimAddress acceptorAddress;
  private final Host diallerHost;
  private final Host acceptorHost;
  private final TcpFlow towardsAcceptor;
  private final TcpFlow towardsDialler;

  /** The client end; null after it closes or its node crashes. */
  private End dialler;

  private End acceptor;
  private boolean established;

  /** Whether the last handshake message is in flight. */
  private boolean opening;

  private boolean reset;

  /** An endpoint and the executor of its node. */
  private record End(NodeGate gate, Endpoint endpoint) {}

  SimConnection(
      SimNetwork network,
      long id,
      NodeGate process,
      Host to,
      SimAddress acceptorAddress,
      Endpoint dialler) {
    Host from = process.host();
    this.network = network;
    this.id = id;
    this.diallerHost = from;
    this.acceptorHost = to;
    this.diallerAddress = new SimAddress(from.name, ephemeralPort(id));
    this.acceptorAddress = acceptorAddress;
    this.towardsAcceptor = new TcpFlow(network, this, network.link(from.name, to.name), to, true);
    this.towardsDialler = new TcpFlow(network, this, network.link(to.name, from.name), from, false);
    this.dialler = new End(process, dialler);
  }

  private static int ephemeralPort(long id) {
    return 32768 + (int) (id % 28232);
  }

  long id() {
    return id;
  }

  List<Host> hosts() {
    return List.of(diallerHost, acceptorHost);
  }

  SimAddress diallerAddress() {
    return diallerAddress;
  }

  SimAddress acceptorAddress() {
    return acceptorAddress;
  }

  boolean reset() {
    return reset;
  }

  /** Returns whether its packets are dropped; see {@link ConnectionFilter}. */
  boolean filtered(boolean real) {
    return network.drops(diallerHost.name, acceptorAddress, real);
  }

  /** Returns whether this connects the two hosts, in either direction. */
  boolean between(String one, String other) {
    return (diallerHost.name.equals(one) && acceptorHost.name.equals(other))
        || (diallerHost.name.equals(other) && acceptorHost.name.equals(one));
  }

  /** Sends the payload of one flush. */
  void send(boolean byDialler, Object payload) {
    if (reset) {
      TcpFlow.release(payload);
    } else {
      (byDialler ? towardsAcceptor : towardsDialler).send(payload);
    }
  }

  /** Draws the offset at which to split a buffer that arrives at the given end. */
  int drawCut(boolean atDialler, int bytes) {
    return (atDialler ? towardsDialler : towardsAcceptor).link().drawCut(bytes);
  }

  /** Handles the SYN-ACK, which establishes the connection for the dialler. */
  void onSynAck() {
    established = true;
    opening = true;
    towardsAcceptor.sendOpening();
    End end = dialler;
    end.gate().enter(() -> end.endpoint().connected());
  }

  /** Handles the last handshake message at the acceptor. */
  void accept() {
    opening = false;
    Host.Listening socket = acceptorHost.server(acceptorAddress.port());
    if (socket == null) {
      replyWithReset(true);
      return;
    }
    // The kernel accepts now; the node sees the connection when it next runs.
    var late = new LateEndpoint();
    acceptor = new End(socket.process(), late);
    acceptor
        .gate()
        .enter(() -> {
          late.endpoint = socket.server().accept(this);
          if (acceptor != null) {
            acceptor = new End(acceptor.gate(), late.endpoint);
          }
        });
  }

  /**
   * Placeholder until the node accepts the connection. Its executor preserves order, so no callback
   * arrives before that.
   */
  private static final class LateEndpoint implements Endpoint {
    private Endpoint endpoint;

    @Override
    public void connected() {
      throw new IllegalStateException("an accepted connection does not dial");
    }

    @Override
    public void arrived(Object payload) {
      endpoint.arrived(payload);
    }

    @Override
    public void ended(String why) {
      endpoint.ended(why);
    }
  }

  boolean receives(boolean atAcceptor) {
    return (atAcceptor ? acceptor : dialler) != null;
  }

  void deliver(boolean atAcceptor, Object payload) {
    End end = atAcceptor ? acceptor : dialler;
    end.gate().deliver(end.endpoint(), payload);
  }

  /** Closes one end and notifies it of the reason. */
  void end(boolean atAcceptor, String why) {
    End end = atAcceptor ? acceptor : dialler;
    if (end != null) {
      forget(atAcceptor);
      end.gate().enter(() -> end.endpoint().ended(why));
    }
  }

  /** Sends a reset in response to data for a closed end. */
  void replyWithReset(boolean atAcceptor) {
    (atAcceptor ? towardsDialler : towardsAcceptor).sendReset();
  }

  /** Closes one end. The peer receives the FIN after all earlier data. */
  void close(boolean byDialler) {
    if (receives(!byDialler)) {
      forget(!byDialler);
      if (established && !reset) {
        (byDialler ? towardsAcceptor : towardsDialler).sendEnd();
      }
    }
  }

  /** Drops the ends of a process: silently for a machine crash, with a reset if it was killed. */
  void processTerminated(NodeGate process, boolean silently) {
    if (dialler != null && dialler.gate().equals(process)) {
      forget(false);
      if (!silently) {
        towardsAcceptor.sendReset();
      }
    }
    if (acceptor != null && acceptor.gate().equals(process)) {
      forget(true);
      if (!silently) {
        towardsDialler.sendReset();
      }
    }
  }

  /** Resets both ends immediately. Data in flight is lost. */
  void resetBoth() {
    reset = true;
    towardsAcceptor.link().resets++;
    towardsDialler.link().resets++;
    towardsAcceptor.discardStalled();
    towardsDialler.discardStalled();
    end(false, "connection reset");
    end(true, "connection reset");
  }

  /** Retransmits stalled data after a link or host has recovered. */
  void release() {
    towardsAcceptor.release();
    towardsDialler.release();
  }

  private void forget(boolean atAcceptor) {
    if (atAcceptor) {
      acceptor = null;
    } else {
      dialler = null;
    }
    if (dialler == null && acceptor == null && !opening) {
      network.forget(this);
    }
  }
}
