package dev.swarmsim.simulator.net;

import dev.swarmsim.raft.transport.Transport;
import dev.swarmsim.raft.transport.WireCodec;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Decorates {@link Wires} to send selected messages as datagrams, one message each.
 *
 * <p>Only Raft is designed to tolerate loss, duplication and reordering, so the simulator selects
 * only Raft messages. Other messages, and any that are too large for a datagram, use the underlying
 * streams.
 */
public final class DatagramWires implements ProcessWires {
  private final ProcessWires streams;
  private final Datagrams datagrams;
  private final DatagramModel model;
  private final Predicate<Object> carried;
  private Predicate<Object> unencoded = message -> false;

  /** Looked up only, never iterated. */
  private final Map<String, DatagramTransport<?>> sockets = new HashMap<>();

  /**
   * Wraps stream-based wires.
   *
   * @param streams carries all other messages
   * @param carried selects the messages to send as datagrams
   */
  public DatagramWires(ProcessWires streams, DatagramModel model, Predicate<Object> carried) {
    this.streams = streams;
    this.datagrams = new Datagrams(streams.network());
    this.model = model;
    this.carried = carried;
  }

  /** Lets the selected messages pass as objects. They must be immutable and fit into a datagram. */
  public DatagramWires skippingBytesOf(Predicate<Object> small) {
    unencoded = small;
    return this;
  }

  @Override
  public SimNetwork network() {
    return streams.network();
  }

  @Override
  public NodeGate startProcess(String host) {
    return streams.startProcess(host);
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
        new DatagramTransport<>(
            process,
            address,
            streams.listen(process, port, cluster, codec, listener),
            codec,
            listener);
    sockets.put(transport.sender, transport);
    return transport;
  }

  private final class DatagramTransport<M> implements Transport<M> {
    private final SimAddress address;
    private final Transport<M> stream;
    private final WireCodec<M> codec;
    private final Listener<M> listener;
    private final NodeGate gate;
    private final String sender;
    private final Map<String, Link> links = new HashMap<>();
    private boolean closed;

    private DatagramTransport(
        NodeGate gate,
        SimAddress address,
        Transport<M> stream,
        WireCodec<M> codec,
        Listener<M> listener) {
      this.address = address;
      this.sender = address.toString().intern();
      this.stream = stream;
      this.codec = codec;
      this.listener = listener;
      this.gate = gate;
    }

    @Override
    public void send(String to, M message) {
      if (!carried.test(message)) {
        stream.send(to, message);
        return;
      }
      if (unencoded.test(message)) {
        datagrams.send(link(to), model, () -> arrived(to, message));
        return;
      }
      ByteBuf bytes = Unpooled.buffer();
      codec.encode(message, bytes);
      if (bytes.readableBytes() > Datagrams.MAX_BYTES) {
        stream.send(to, message);
      } else {
        datagrams.send(link(to), model, () -> arrived(to, bytes.duplicate()));
      }
    }

    private Link link(String to) {
      Link link = links.get(to);
      if (link == null) {
        link = network().link(address.host(), SimAddress.parse(to).host());
        links.put(to, link);
      }
      return link;
    }

    private void arrived(String to, Object payload) {
      DatagramTransport<?> there = sockets.get(to);
      if (there != null) {
        there.take(sender, payload);
      }
    }

    @SuppressWarnings("unchecked") // Sender and receiver use the same codec.
    private void take(String from, Object payload) {
      gate.enter(
          () -> {
            if (!closed) {
              listener.received(
                  from, payload instanceof ByteBuf bytes ? codec.decode(bytes) : (M) payload);
            }
          });
    }

    @Override
    public void close() {
      closed = true;
      stream.close();
    }
  }
}
