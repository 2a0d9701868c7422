package dev.swarmsim.simulator.scenario;

import java.util.Optional;

/**
 * The network between machines.
 *
 * @param delay the one-way latency, drawn per message; a connection keeps its order
 * @param wire the transport implementation
 * @param datagrams the datagram model; empty if Raft uses streams like all other traffic
 */
public record NetworkModel(Distribution delay, Wire wire, Optional<Datagrams> datagrams) {

  /** Creates a network that has only streams. */
  public NetworkModel(Distribution delay, Wire wire) {
    this(delay, wire, Optional.empty());
  }

  /** Returns 0.2 ms plus a mean of 0.3 ms, over Netty: one data centre. */
  public static NetworkModel standard() {
    return new NetworkModel(new Distribution.Exponential(200_000, 300_000), Wire.NETTY);
  }

  /**
   * The datagram model, in which Raft messages travel individually. Only Raft tolerates loss,
   * duplication and reordering, so other traffic stays on streams.
   *
   * @param loss the probability that a datagram is lost, 0 to 1
   * @param duplicate the probability that it arrives twice, 0 to 1
   * @param reorder whether one may overtake another
   */
  public record Datagrams(double loss, double duplicate, boolean reorder) {}

  /** Returns the same network over another wire. */
  public NetworkModel over(Wire other) {
    return new NetworkModel(delay, other, datagrams);
  }

  /**
   * Returns the wire for work that takes many runs. The trace is the same on both, so a standard
   * network then skips the encoding of messages.
   */
  public Wire wireOfManyRuns() {
    return equals(standard()) ? Wire.DIRECT : wire;
  }

  /** The transport implementation. */
  public enum Wire {
    /** Netty's pipelines, bytes and frames as on real sockets. */
    NETTY,
    /** Passes message objects without serialization: faster, for campaigns. */
    DIRECT
  }
}
