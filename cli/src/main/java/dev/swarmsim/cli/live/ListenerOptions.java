package dev.swarmsim.cli.live;

import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.server.ListenOptions;
import dev.swarmsim.server.http.Certificates;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/** Options for the addresses that a served swarm listens on; the TLS options match dockerd's. */
final class ListenerOptions {
  /** Default control port, used by {@code swarmsim fault}, {@code live} and {@code docker}. */
  static final int CONTROL_PORT = 2374;

  @Option(
      names = "--host",
      paramLabel = "ADDRESS",
      defaultValue = "127.0.0.1",
      description = "Address the Engines listen on (default: 127.0.0.1).")
  private String host;

  @Option(
      names = "--expose",
      description =
          "Allow a --host that other machines can reach. Every client has full control (with"
              + " --seats: of one seat).")
  private boolean expose;

  @Option(
      names = "--port",
      paramLabel = "N",
      defaultValue = "2375",
      description =
          "Port of the first node; each further node takes the next (default: 2375; 0 picks free"
              + " ports).")
  private int port;

  @Option(
      names = "--control-port",
      paramLabel = "N",
      defaultValue = "" + CONTROL_PORT,
      description =
          "Loopback port for the web page and the fault, live and docker commands (default: 2374; 0"
              + " picks a free port).")
  private int controlPort;

  @Option(
      names = "--sockets",
      paramLabel = "DIR",
      description = "Also listen on Unix sockets in DIR: m1.sock, m2.sock, ...")
  private Optional<Path> sockets = Optional.empty();

  @Option(
      names = "--publish",
      description =
          "Listen on published TCP ports, at 127.0.1.1 for the first node, 127.0.1.2 for the"
              + " second, and so on; those of \"docker run\" also at 127.0.0.1. The container that"
              + " gets a request responds with its name.")
  private boolean publish;

  @Option(names = "--tls", description = "Use TLS and accept any client.")
  private boolean tls;

  @Option(
      names = "--tlsverify",
      description = "Use TLS and require a client certificate signed by --tlscacert.")
  private boolean tlsVerify;

  @Option(
      names = "--tlscacert",
      paramLabel = "FILE",
      description = "CA certificate for verifying clients (PEM).")
  private Optional<Path> authority = Optional.empty();

  @Option(names = "--tlscert", paramLabel = "FILE", description = "Server certificate (PEM).")
  private Optional<Path> certificate = Optional.empty();

  @Option(
      names = "--tlskey",
      paramLabel = "FILE",
      description = "Private key for --tlscert (unencrypted PKCS #8 PEM).")
  private Optional<Path> key = Optional.empty();

  /**
   * Validates the options and returns the listener configuration.
   *
   * @param command the command that starts swarmsim
   * @param warnings receives a warning if other machines can connect
   * @throws UserErrorException if the options conflict
   */
  ListenOptions plan(String command, Consumer<String> warnings) {
    Optional<Certificates> certificates = certificates();
    InetAddress address = address();
    if (!address.isLoopbackAddress()) {
      if (!expose) {
        throw error(
            "--host %s gives other machines full control of the cluster; add --expose to allow this"
                .formatted(host));
      }
      warnings.accept(
          "warning: other machines can connect to %s, %s"
              .formatted(host, tlsVerify ? "with a certificate" : "without any authentication"));
    }
    return new ListenOptions(address, port, controlPort, certificates, sockets, publish, command);
  }

  /** Returns the listener configuration of a class, which prints its own notes on access. */
  ListenOptions classPlan(String command) {
    if (!expose && !address().isLoopbackAddress()) {
      throw error(
          "--host %s lets other machines join the class; add --expose to allow this"
              .formatted(host));
    }
    return plan(command, _ -> {});
  }

  private InetAddress address() {
    try {
      return InetAddress.getByName(host);
    } catch (UnknownHostException unknown) {
      throw error("cannot resolve --host \"" + host + "\"; use an address of this machine");
    }
  }

  private Optional<Certificates> certificates() {
    if (!tls && !tlsVerify) {
      if (authority.isPresent() || certificate.isPresent() || key.isPresent()) {
        throw error("certificate options need --tlsverify, or --tls to accept any client");
      }
      return Optional.empty();
    }
    if (certificate.isEmpty() || key.isEmpty()) {
      throw error("TLS needs --tlscert and --tlskey");
    }
    if (tlsVerify && authority.isEmpty()) {
      throw error("--tlsverify needs --tlscacert");
    }
    try {
      return Optional.of(
          Certificates.read(
              certificate.get(), key.get(), tlsVerify ? authority : Optional.empty()));
    } catch (IllegalArgumentException unusable) {
      throw error(unusable.getMessage());
    }
  }

  private static UserErrorException error(String message) {
    return new UserErrorException(ExitCode.USAGE, message);
  }
}
