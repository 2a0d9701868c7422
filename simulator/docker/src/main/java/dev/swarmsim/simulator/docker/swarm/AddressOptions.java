package dev.swarmsim.simulator.docker.swarm;

import dev.swarmsim.simulator.docker.flag.Converters;
import dev.swarmsim.simulator.dockerd.ListenAddress;
import picocli.CommandLine.Option;

/**
 * Where a node is reached. Simulated nodes have one address each: which one they listen at is
 * looked at as Docker looks at it, and nothing depends on it but the port.
 */
final class AddressOptions {

  @Option(names = "--advertise-addr", paramLabel = "ADDR", description = "One of the node's own.")
  private String advertise = "";

  @Option(
      names = "--listen-addr",
      paramLabel = "ADDR",
      converter = Converters.ListenAddress.class,
      description = "Where it listens as a manager (default 0.0.0.0:2377).")
  private String listen = "";

  @Option(names = "--data-path-addr", paramLabel = "ADDR", description = "Accepted, not needed.")
  private String dataPath = "";

  /** Where others are to reach the node; empty for its own address. */
  String advertised() {
    return advertise;
  }

  /** Returns the address at which a manager on this node listens. */
  ListenAddress listen() {
    return ListenAddress.parse(listen);
  }

  /** What was given, for those who want to tell of it. */
  String given() {
    return (advertise + " " + listen + " " + dataPath).strip();
  }
}
