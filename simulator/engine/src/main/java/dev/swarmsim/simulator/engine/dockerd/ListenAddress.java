package dev.swarmsim.simulator.engine.dockerd;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address at which a manager listens.
 *
 * @param port 0 for Docker's default, 2377
 */
public record ListenAddress(String host, int port) {
  private static final Pattern HOST_AND_PORT = Pattern.compile("(.*):(\\d{1,9})");
  private static final List<String> LOCAL = List.of("0.0.0.0", "127.0.0.1");
  private static final int DEFAULT_PORT = 2377;
  private static final int MAX_PORT = 65_535;
  private static final String CANNOT_LISTEN =
      "manager stopped: failed to listen on remote API address: listen tcp";

  /**
   * Parses {@code HOST} or {@code HOST:PORT}; the host may be empty.
   *
   * @throws EngineException if the port is out of range
   */
  public static ListenAddress parse(String text) {
    Matcher parts = HOST_AND_PORT.matcher(text);
    if (!parts.matches()) {
      return new ListenAddress(text, 0);
    }
    int port = Integer.parseInt(parts.group(2));
    if (port > MAX_PORT) {
      throw DaemonErrors.unclassified(CANNOT_LISTEN + ": address " + port + ": invalid port");
    }
    return new ListenAddress(parts.group(1), port);
  }

  /** Rejects the IP address of another machine. */
  void requireLocal() {
    if (host.matches("\\d+(\\.\\d+){3}") && !LOCAL.contains(host)) {
      throw DaemonErrors.unclassified(
          "%s %s:%s: bind: cannot assign requested address"
              .formatted(CANNOT_LISTEN, host, port == 0 ? DEFAULT_PORT : port));
    }
  }
}
