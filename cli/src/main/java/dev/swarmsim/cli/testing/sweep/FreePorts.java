package dev.swarmsim.cli.testing.sweep;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/** Allocates free loopback ports to the runs of a sweep. */
final class FreePorts {
  /**
   * The range lies below the node ports of Kubernetes and below the ephemeral ports, which any
   * connection could take before the program listens.
   */
  private static final int MIN_PORT = 10_000;

  private static final int MAX_PORT = 29_999;
  private static final int MAX_ATTEMPTS = 1_000;

  /** The directory of the run that last got each port. A run has ended when that is deleted. */
  private final Map<Integer, Path> owners = new HashMap<>();

  /** Returns a port that is reserved for as long as the run's directory exists. */
  synchronized int allocate(Path run) throws IOException {
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      // Random, so that two sweeps on one machine do not try the same ports.
      int port = ThreadLocalRandom.current().nextInt(MIN_PORT, MAX_PORT + 1);
      boolean reserved = owners.containsKey(port) && Files.exists(owners.get(port));
      if (!reserved && isFree(port)) {
        owners.put(port, run);
        return port;
      }
    }
    throw new IOException("no free port from %d to %d".formatted(MIN_PORT, MAX_PORT));
  }

  private static boolean isFree(int port) {
    try (var probe = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return probe.isBound();
    } catch (IOException inUse) {
      return false;
    }
  }
}
