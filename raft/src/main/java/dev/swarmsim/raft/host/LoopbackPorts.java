package dev.swarmsim.raft.host;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Finds free loopback ports for members whose addresses must be known before they start, as in
 * {@link LocalGroup} and in tests.
 *
 * <p>Binding to port 0 would return an ephemeral port, which an outgoing connection can take before
 * the member listens. These ports are below the ephemeral range (from 32768 on Linux, 49152
 * elsewhere), and a process cycles through all 20,000 before it reuses one.
 */
public final class LoopbackPorts {
  private static final int FIRST = 10_000;
  private static final int COUNT = 20_000;

  /**
   * Starts at an offset derived from the process id, so that concurrent processes rarely collide.
   */
  private static final AtomicInteger NEXT =
      new AtomicInteger((int) (ProcessHandle.current().pid() * 211 % COUNT));

  private LoopbackPorts() {}

  /**
   * Returns a port that is currently free.
   *
   * @throws IllegalStateException if all ports are in use
   */
  public static int free() {
    for (int tried = 0; tried < COUNT; tried++) {
      int port = FIRST + Math.floorMod(NEXT.getAndIncrement(), COUNT);
      if (isFree(port)) {
        return port;
      }
    }
    throw new IllegalStateException(
        "no free port from %d to %d on the loopback interface".formatted(FIRST, FIRST + COUNT - 1));
  }

  /** Returns a free loopback address, such as {@code 127.0.0.1:12345}. */
  public static String freeAddress() {
    return "127.0.0.1:" + free();
  }

  private static boolean isFree(int port) {
    try (var probe = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return probe.isBound();
    } catch (IOException taken) {
      return false;
    }
  }
}
