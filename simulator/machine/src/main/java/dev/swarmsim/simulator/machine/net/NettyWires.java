package dev.swarmsim.simulator.machine.net;

import dev.swarmsim.raft.transport.LinkConfig;
import dev.swarmsim.raft.transport.NettyTransport;
import dev.swarmsim.raft.transport.Transport;
import dev.swarmsim.raft.transport.WireCodec;
import dev.swarmsim.raft.transport.Wiring;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.util.Optional;
import java.util.function.Supplier;

/** Wires that run the production Netty pipelines over the simulated network. */
public final class NettyWires implements ProcessWires {
  private static final ByteBufAllocator ALLOCATOR = new HeapAllocator();

  private final SimNetwork network;
  private final LinkConfig links;

  /** Creates wires with the given connection timeouts. */
  public NettyWires(SimNetwork network, LinkConfig links) {
    this.network = network;
    this.links = links;
  }

  @Override
  public SimNetwork network() {
    return network;
  }

  @Override
  public NodeGate startProcess(String host) {
    NodeGate process = new SimEventLoop(network, host).gate();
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

    String address = new SimAddress(process.host().name, port).toString();
    var settings =
        new NettyTransport.Settings(
            address, cluster, links, NettyTransport.Settings.DEFAULT_MAX_FRAME_BYTES);
    var transport = new NettyTransport<>(wiring(process), settings, codec, listener, process::fail);
    transport
        .listen()
        .addListener(listening -> {
          if (!listening.isSuccess()) {
            process.fail(listening.cause());
          }
        });
    return transport;
  }

  @Override
  public <M> Optional<Supplier<M>> datagram(M message, WireCodec<M> codec) {
    ByteBuf bytes = Unpooled.buffer();
    codec.encode(message, bytes);
    return bytes.readableBytes() <= Datagrams.MAX_BYTES
        ? Optional.of(() -> codec.decode(bytes.duplicate()))
        : Optional.empty();
  }

  /**
   * Returns the event loop and channel factories of a process, for a transport that the caller
   * creates.
   */
  public Wiring wiring(NodeGate process) {
    return new Wiring(
        SimEventLoop.of(process),
        () -> new SimChannel(network),
        () -> new SimServerChannel(network),
        SimAddress::parse,
        ALLOCATOR);
  }
}
