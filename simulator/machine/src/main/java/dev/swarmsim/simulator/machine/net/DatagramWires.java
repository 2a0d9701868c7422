package dev.swarmsim.simulator.machine.net;

import dev.swarmsim.raft.transport.Transport;
import dev.swarmsim.raft.transport.WireCodec;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Decorates {@link Wires} to send each {@link DatagramMessage} as one datagram.
 *
 * <p>Only Raft is designed to tolerate loss, duplication and reordering, so the simulator selects
 * only Raft messages. Other messages, and any that are too large for a datagram, use the underlying
 * streams.
 */
public final class DatagramWires implements ProcessWires {
  private final ProcessWires streams;
  private final Datagrams datagrams;
  private final DatagramModel model;

  /** Looked up only, never iterated. */
  private final Map<String, DatagramTransport<?>> sockets = new HashMap<>();

  /**
   * Wraps stream-based wires.
   *
   * @param streams carries all other messages
   */
  public DatagramWires(ProcessWires streams, DatagramModel model) {
    this.streams = streams;
    this.datagrams = new Datagrams(streams.network());
    this.model = model;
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

  @Override
  public <M> Optional<Supplier<M>> datagram(M message, WireCodec<M> codec) {
    return streams.datagram(message, codec);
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
      Optional<Supplier<M>> packed =
          message instanceof DatagramMessage ? datagram(message, codec) : Optional.empty();
      if (packed.isPresent()) {
        datagrams.send(link(to), model, () -> arrived(to, packed.get()));
      } else {
        stream.send(to, message);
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

    private void arrived(String to, Supplier<?> payload) {
      DatagramTransport<?> there = sockets.get(to);
      if (there != null) {
        there.take(sender, payload);
      }
    }

    @SuppressWarnings("unchecked") // Sender and receiver use the same codec.
    private void take(String from, Supplier<?> payload) {
      gate.enter(() -> {
        if (!closed) {
          listener.received(from, (M) payload.get());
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
