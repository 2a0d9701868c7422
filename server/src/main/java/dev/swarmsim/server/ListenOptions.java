package dev.swarmsim.server;

import dev.swarmsim.server.http.Certificates;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Addresses on which a served swarm listens.
 *
 * @param host bind address of the Engine APIs
 * @param firstPort port of the first node, such as 2375; the other nodes get consecutive ports; 0
 *     for free ports
 * @param controlPort port of the control API and the page, always on loopback; 0 for a free port
 * @param certificates enables TLS for the Engine APIs; empty for plain HTTP
 * @param socketDirectory directory for an additional Unix socket per node, such as {@code m1.sock};
 *     empty for none
 * @param publishes whether to listen on the services' published ports
 * @param command how swarmsim is invoked on this machine, for the commands that the page shows
 */
public record ListenOptions(
    InetAddress host,
    int firstPort,
    int controlPort,
    Optional<Certificates> certificates,
    Optional<Path> socketDirectory,
    boolean publishes,
    String command) {

  /** Returns options for free loopback ports, without TLS, Unix sockets or published ports. */
  public static ListenOptions free() {
    return new ListenOptions(
        InetAddress.getLoopbackAddress(),
        0,
        0,
        Optional.empty(),
        Optional.empty(),
        false,
        "swarmsim");
  }

  /** Returns a copy with TLS. */
  public ListenOptions with(Certificates other) {
    return new ListenOptions(
        host, firstPort, controlPort, Optional.of(other), socketDirectory, publishes, command);
  }

  /** Returns a copy with Unix sockets. */
  public ListenOptions withSocketsIn(Path directory) {
    return new ListenOptions(
        host, firstPort, controlPort, certificates, Optional.of(directory), publishes, command);
  }

  /** Returns a copy that listens on published ports. */
  public ListenOptions publishing() {
    return new ListenOptions(
        host, firstPort, controlPort, certificates, socketDirectory, true, command);
  }
}
