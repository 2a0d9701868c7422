package dev.swarmsim.simulator.net;

import dev.swarmsim.raft.transport.LinkConfig;
import dev.swarmsim.raft.transport.Transport;
import dev.swarmsim.raft.transport.WireCodec;
import java.util.HashMap;
import java.util.Map;

/**
 * Fast wires for campaigns over many seeds, which pass messages as objects without Netty or
 * serialization. Links, delays and faults are the same as with {@link NettyWires}. Oversized, split
 * and corrupt frames do not occur.
 */
public final class DirectWires implements Wires {
  private final SimNetwork network;
  private final LinkConfig links;
  private final NodeGates gates;

  /** Looked up only, never iterated. */
  private final Map<String, DirectTimers> timers = new HashMap<>();

  /** Creates wires with the given connection timeouts. */
  public DirectWires(SimNetwork network, LinkConfig links) {
    this.network = network;
    this.links = links;
    this.gates = new NodeGates(network);
  }

  @Override
  public SimNetwork network() {
    return network;
  }

  @Override
  public NodeGate start(String host) {
    var own = new DirectTimers();
    var gate = new NodeGate(network.queue(), network.clock(host), network.turn(), own);
    gates.start(host, gate);
    timers.put(host, own);
    return gate;
  }

  @Override
  public <M> Transport<M> open(
      String host, int port, String cluster, WireCodec<M> codec, Transport.Listener<M> listener) {
    NodeGate gate = gates.of(host);
    var transport =
        new DirectTransport<>(
            network, gate, new SimAddress(host, port), cluster, links, codec, listener);
    timers.get(host).add(transport);
    if (gate.running()) {
      transport.listen();
    } else {
      gate.execute(transport::listen);
    }
    return transport;
  }

  @Override
  public void crash(String host) {
    network.terminate(host, true);
  }

  @Override
  public void kill(String host) {
    network.terminate(host, false);
  }

  @Override
  public void pause(String host) {
    gates.of(host).pause();
  }

  @Override
  public void resume(String host) {
    gates.of(host).resume();
  }
}
