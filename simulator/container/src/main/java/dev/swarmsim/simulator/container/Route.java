package dev.swarmsim.simulator.container;

/** Where a TCP connection ends. */
public sealed interface Route {
  /** It reaches a port of a running container on a node. */
  record Open(ContainerLifecycle container, String node, int port) implements Route {}

  /** The host is up, but nothing listens on the port. */
  record Closed() implements Route {}

  /** There is no response. */
  record Silent(String why) implements Route {}

  /** No machine has the name or address. */
  record UnknownHost() implements Route {}
}
