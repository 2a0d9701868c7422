package dev.swarmsim.simulator.container.tool;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;

/** The network as a process in one container sees it at the current time. */
public interface ContainerNetwork {
  /** Returns whether a name or address belongs to the internet, which is not simulated. */
  boolean isExternal(String host);

  /** Returns the addresses that DNS has for a name. */
  List<String> lookUp(String name);

  /** Resolves a host as the C library does: an address, then {@code /etc/hosts}, then DNS. */
  List<String> resolve(String host);

  /** Returns the round-trip time to an address; empty if packets are lost. */
  OptionalLong pingNanos(String address);

  /** Like {@link #pingNanos(String)}, for a packet with so many bytes of data. */
  default OptionalLong pingNanos(String address, int dataBytes) {
    return pingNanos(address);
  }

  /** Opens a TCP connection. Each call advances the load balancer, if the address has one. */
  Attempt connect(String address, int port);

  /**
   * Returns this network as a health check uses it: servers that are not modelled respond with
   * success. A network that models all its servers returns itself.
   *
   * @param assumed receives a description of each such server
   */
  default ContainerNetwork assuming(Consumer<String> assumed) {
    return this;
  }

  /** The result of a connection attempt. */
  sealed interface Attempt {}

  /** An open connection. The server returns no response if it does not speak HTTP. */
  record Accepted(long roundTripNanos, Function<HttpCall, Optional<HttpReply>> server)
      implements Attempt {
    /** Returns a connection to an assumed server, which responds with success. */
    public static Accepted assumed(long roundTripNanos) {
      return new Accepted(roundTripNanos, _ -> Optional.of(HttpReply.text(200, "")));
    }
  }

  /** Nothing listens on the port. */
  record Reset() implements Attempt {}

  /** The packets are lost. */
  record Dropped() implements Attempt {}
}
