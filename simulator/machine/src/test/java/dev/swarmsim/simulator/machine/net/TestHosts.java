package dev.swarmsim.simulator.machine.net;

import dev.swarmsim.raft.transport.LinkConfig;
import dev.swarmsim.raft.transport.Transport;
import dev.swarmsim.simulator.base.time.EventQueue;
import dev.swarmsim.simulator.base.time.RandomStreams;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Hosts that send numbers and log their transports' events with the time. The reply to an even
 * number is the next number.
 */
final class TestHosts {
  static final int PORT = 2377;

  final EventQueue queue = new EventQueue();
  final SimNetwork network;
  final Wires wires;
  final List<String> trace = new ArrayList<>();
  private final TreeMap<String, Transport<Long>> transports = new TreeMap<>();
  private final TreeMap<String, NodeGate> gates = new TreeMap<>();

  TestHosts(long seed, Function<SimNetwork, Wires> wires) {
    network = new SimNetwork(queue, new RandomStreams(seed));
    this.wires = wires.apply(network);
  }

  static Wires netty(SimNetwork network) {
    return new NettyWires(network, LinkConfig.DEFAULT);
  }

  static Wires direct(SimNetwork network) {
    return new DirectWires(network, LinkConfig.DEFAULT);
  }

  void start(String... hosts) {
    for (String host : hosts) {
      gates.put(host, wires.start(host));
      transports.put(host, wires.open(host, PORT, "c", new NumberCodec(), new Scribe(host)));
    }
  }

  void send(String from, String to, long number) {
    gates.get(from).enter(() -> transports.get(from).send(to + ":" + PORT, number));
  }

  void close(String host) {
    transports.get(host).close();
  }

  NodeGate gate(String host) {
    return gates.get(host);
  }

  /** Runs all events up to that time. */
  void runTo(long millis) {
    long end = TimeUnit.MILLISECONDS.toNanos(millis);
    while (queue.nextNanos() <= end) {
      queue.step();
    }
    queue.advanceTo(end);
  }

  /** Returns the log since the last call, without times. */
  List<String> log() {
    List<String> log = trace.stream().map(line -> line.substring(line.indexOf(' ') + 1)).toList();
    trace.clear();
    return log;
  }

  private final class Scribe implements Transport.Listener<Long> {
    private final String host;

    private Scribe(String host) {
      this.host = host;
    }

    private void write(String text) {
      trace.add(queue.nowNanos() + " " + host + " " + text);
    }

    @Override
    public void received(String from, Long message) {
      write("<- " + from + " " + message);
      if (message % 2 == 0) {
        transports.get(host).send(from, message + 1);
      }
    }

    @Override
    public void reachable(String peer) {
      write("reaches " + peer);
    }

    @Override
    public void unreachable(String peer) {
      write("lost " + peer);
    }
  }
}
