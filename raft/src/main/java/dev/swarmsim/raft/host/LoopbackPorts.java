package dev.swarmsim.raft.host;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Finds free loopback ports for members whose addresses must be known before they start, as in
 * {@link LocalGroup} and in tests.
 *
 * <p>Binding to port 0 would return an ephemeral port, which an outgoing connection can take before
 * the member listens. These ports are below the ephemeral range (from 32768 on Linux, 49152
 * elsewhere), and a process cycles through all 20,000 before it reuses one.
 *
 * <p>Another process must not choose the same port before the member listens, or while it restarts.
 * So ports come in blocks, and a process reserves a block by binding its first port, without
 * listening there.
 */
public final class LoopbackPorts {
  private static final int FIRST = 10_000;
  private static final int BLOCKS = 400;
  private static final int BLOCK_PORTS = 50;

  /** Older reservations end, so that one process cannot take all blocks. */
  private static final int MAX_RESERVED_BLOCKS = 8;

  private static final LoopbackPorts OF_PROCESS =
      new LoopbackPorts(ProcessHandle.current().pid() * 211);

  private final Queue<Socket> reservations = new ArrayDeque<>();

  /** The next port to try, as an offset from {@link #FIRST}. */
  private int offset;

  LoopbackPorts(long firstBlock) {
    offset = Math.floorMod(firstBlock, BLOCKS) * BLOCK_PORTS;
  }

  /**
   * Returns a port that is currently free.
   *
   * @throws IllegalStateException if all ports are in use
   */
  public static int free() {
    return OF_PROCESS.next();
  }

  /** Returns a free loopback address, such as {@code 127.0.0.1:12345}. */
  public static String freeAddress() {
    return "127.0.0.1:" + free();
  }

  synchronized int next() {
    int count = BLOCKS * BLOCK_PORTS;
    for (int tried = 0; tried < count; ) {
      int port = FIRST + offset;
      boolean beginsBlock = offset % BLOCK_PORTS == 0;
      int step = beginsBlock && !reserve(port) ? BLOCK_PORTS : 1;
      offset = (offset + step) % count;
      tried += step;
      if (!beginsBlock && isFree(port)) {
        return port;
      }
    }
    throw new IllegalStateException(
        "no free port from %d to %d on the loopback interface".formatted(FIRST, FIRST + count - 1));
  }

  private boolean reserve(int port) {
    var socket = new Socket();
    try {
      socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    } catch (IOException taken) {
      close(socket);
      return false;
    }
    reservations.add(socket);
    if (reservations.size() > MAX_RESERVED_BLOCKS) {
      close(reservations.remove());
    }
    return true;
  }

  private static void close(Socket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean isFree(int port) {
    try (var probe = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return probe.isBound();
    } catch (IOException taken) {
      return false;
    }
  }
}
