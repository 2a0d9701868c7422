package dev.swarmsim.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Measures how long a large served swarm takes to respond; run by {@code scripts/bench-server}. */
final class ServerLoad {
  private static final int MANAGERS = 3;
  private static final int SERVICES = 10;
  private static final double MILLI = 1e6;
  private static final int BUFFER_BYTES = 128 << 10;
  private static final Pattern HEAD =
      Pattern.compile("(?s)HTTP/1.1 200 .*?Content-Length: (\\d+).*?\r\n\r\n");

  private final ServedSwarm swarm;

  private ServerLoad(ServedSwarm swarm) {
    this.swarm = swarm;
  }

  /**
   * Serves and measures.
   *
   * @param args nodes, tasks, seconds for each row; default 1000 10000 5
   */
  public static void main(String[] args) {
    int nodes = args.length > 0 ? Integer.parseInt(args[0]) : 1_000;
    int tasks = args.length > 1 ? Integer.parseInt(args[1]) : 10_000;
    int seconds = args.length > 2 ? Integer.parseInt(args[2]) : 5;
    try (ServedSwarm swarm = ServedSwarm.swarm(MANAGERS, nodes - MANAGERS, 0, 1)) {
      var load = new ServerLoad(swarm);
      load.fill(tasks);
      System.out.println(
          "| request | clients | requests/s | p50, ms | p99, ms | CPU per request, ms | bytes |");
      System.out.println("|---|---|---|---|---|---|---|");
      for (String path : new String[] {"/_ping", "/info", "/services", "/nodes", "/tasks"}) {
        load.measure(path, 1, seconds);
      }
      load.measure("/_ping", 200, seconds);
      load.measure("/services", 200, seconds);
      load.measure("/nodes", 200, seconds);
    }
  }

  /** Makes the services, and lets virtual time pass until their tasks run. */
  private void fill(int tasks) {
    long begin = System.nanoTime();
    swarm.pass(30);
    for (int i = 0; i < SERVICES; i++) {
      swarm.post(
          "m1",
          "/services/create",
          """
          {"Name":"s%d","TaskTemplate":{"ContainerSpec":{"Image":"nginx"}},
           "Mode":{"Replicated":{"Replicas":%d}}}
          """
              .formatted(i, tasks / SERVICES));
    }
    int running = 0;
    for (int looks = 0; running < tasks && looks < 60; looks++) {
      swarm.pass(5);
      running = swarm.get("m1", "/tasks").body().split("\"State\":\"running\"", -1).length - 1;
    }
    System.out.printf(
        Locale.ROOT,
        "%d tasks run after %.1f s of the wall clock%n%n",
        running,
        (System.nanoTime() - begin) / (MILLI * 1_000));
  }

  private void measure(String path, int clients, int seconds) {
    var nanos = new ConcurrentLinkedQueue<Long>();
    var bytes = new AtomicLong();
    long cpuBefore = cpuNanos();
    long begin = System.nanoTime();
    long end = begin + TimeUnit.SECONDS.toNanos(seconds);
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < clients; i++) {
        threads.execute(() -> {
          try (SocketChannel connection = SocketChannel.open(swarm.address("m1"))) {
            ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
            for (long sent = System.nanoTime(); sent < end; sent = System.nanoTime()) {
              bytes.set(get(connection, path, buffer));
              nanos.add(System.nanoTime() - sent);
            }
          } catch (IOException failure) {
            throw new UncheckedIOException(failure);
          }
        });
      }
    }
    double elapsedSeconds = (System.nanoTime() - begin) / (MILLI * 1_000);
    double cpuMillis = (cpuNanos() - cpuBefore) / MILLI;
    long[] sorted = nanos.stream().mapToLong(Long::longValue).sorted().toArray();
    System.out.printf(
        Locale.ROOT,
        "| `GET %s` | %d | %,.0f | %.1f | %.1f | %.2f | %,d |%n",
        path,
        clients,
        sorted.length / elapsedSeconds,
        sorted[sorted.length / 2] / MILLI,
        sorted[(int) (sorted.length * 0.99)] / MILLI,
        cpuMillis / sorted.length,
        bytes.get());
  }

  /**
   * Reads a whole response and returns the size of its body. Decoding it would cost more than
   * serving it.
   */
  private static long get(SocketChannel connection, String path, ByteBuffer buffer)
      throws IOException {
    connection.write(
        StandardCharsets.ISO_8859_1.encode("GET " + path + " HTTP/1.1\r\nHost: m1\r\n\r\n"));
    var start = new StringBuilder();
    while (start.indexOf("\r\n\r\n") < 0) {
      read(connection, buffer.clear().limit(1024));
      start.append(StandardCharsets.ISO_8859_1.decode(buffer.flip()));
    }
    Matcher head = HEAD.matcher(start);
    if (!head.lookingAt()) {
      throw new IOException("unexpected response: " + start);
    }
    long length = Long.parseLong(head.group(1));
    for (long left = length + head.end() - start.length(); left > 0; ) {
      left -= read(connection, buffer.clear());
    }
    return length;
  }

  private static int read(SocketChannel connection, ByteBuffer buffer) throws IOException {
    int count = connection.read(buffer);
    if (count < 0) {
      throw new IOException("the server closed the connection");
    }
    return count;
  }

  private static long cpuNanos() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
  }
}
