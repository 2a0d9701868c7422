package dev.swarmsim.simulator.docker.swarm;

import dev.swarmsim.simulator.docker.flag.Converters;
import dev.swarmsim.simulator.engine.dockerd.ListenAddress;
import picocli.CommandLine.Option;

/**
 * Address flags of a node. The listen address is validated as in Docker, but only its port has an
 * effect.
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

  @Option(
      names = "--data-path-addr",
      paramLabel = "ADDR",
      description = "The address for overlay traffic.")
  private String dataPath = "";

  /** Returns the advertised address; empty for the node's own. */
  String advertised() {
    return advertise;
  }

  /** Returns the address for overlay traffic; empty for the advertised one. */
  String dataPath() {
    return dataPath;
  }

  /** Returns the address at which a manager on this node listens. */
  ListenAddress listen() {
    return ListenAddress.parse(listen);
  }
}
