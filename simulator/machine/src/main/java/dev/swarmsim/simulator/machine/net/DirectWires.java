package dev.swarmsim.simulator.machine.net;

import dev.swarmsim.raft.transport.LinkConfig;
import dev.swarmsim.raft.transport.Transport;
import dev.swarmsim.raft.transport.WireCodec;

/**
 * Fast wires for campaigns over many seeds, which pass messages as objects without Netty or
 * serialization. Links, delays and faults are the same as with {@link NettyWires}. Oversized, split
 * and corrupt frames do not occur.
 */
public final class DirectWires implements ProcessWires {
  private final SimNetwork network;
  private final LinkConfig links;

  /** Creates wires with the given connection timeouts. */
  public DirectWires(SimNetwork network, LinkConfig links) {
    this.network = network;
    this.links = links;
  }

  @Override
  public SimNetwork network() {
    return network;
  }

  @Override
  public NodeGate startProcess(String host) {
    var process = new NodeGate(network, host, new DirectTimers());
    network.start(process);
    return process;
  }

  @Override
  public <M> Transport<M> listen(
      NodeGate process,
      int port,
      String cluster,
      WireCodec<M> codec,
      Transport.Listener<M> listener) {

    var address = new SimAddress(process.host().name, port);
    var transport =
        new DirectTransport<>(network, process, address, cluster, links, codec, listener);
    ((DirectTimers) process.timers()).add(transport);
    if (process.running()) {
      transport.listen();
    } else {
      process.execute(transport::listen);
    }
    return transport;
  }
}
