package dev.swarmsim.server;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Measures how long a large served swarm takes to answer; run by {@code scripts/bench-server}. */
final class ServerLoad {
  private static final int MANAGERS = 3;
  private static final int SERVICES = 10;
  private static final double MILLI = 1e6;

  private final Served swarm;
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private ServerLoad(Served swarm) {
    this.swarm = swarm;
  }

  /**
   * Serves and measures.
   *
   * @param args nodes, tasks, seconds for each row; default 1000 10000 5
   */
  public static void main(String[] args) throws InterruptedException {
    int nodes = args.length > 0 ? Integer.parseInt(args[0]) : 1_000;
    int tasks = args.length > 1 ? Integer.parseInt(args[1]) : 10_000;
    int seconds = args.length > 2 ? Integer.parseInt(args[2]) : 5;
    try (Served swarm = Served.swarm(MANAGERS, nodes - MANAGERS, 0, 1)) {
      var load = new ServerLoad(swarm);
      load.fill(tasks);
      System.out.println("| request | clients | requests/s | p50, ms | p99, ms | bytes |");
      System.out.println("|---|---|---|---|---|---|");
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

  private void measure(String path, int clients, int seconds) throws InterruptedException {
    InetSocketAddress address = swarm.address("m1");
    URI uri = URI.create("http://127.0.0.1:" + address.getPort() + path);
    HttpRequest request = HttpRequest.newBuilder(uri).build();
    var nanos = new AtomicLong[clients * 20_000];
    var count = new AtomicInteger();
    var bytes = new AtomicLong();
    var begun = new CountDownLatch(1);
    long[] end = new long[1];
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < clients; i++) {
        threads.execute(
            () -> {
              try {
                begun.await();
                while (System.nanoTime() < end[0]) {
                  long begin = System.nanoTime();
                  String body = client.send(request, HttpResponse.BodyHandlers.ofString()).body();
                  bytes.set(body.length());
                  int at = count.getAndIncrement();
                  if (at < nanos.length) {
                    nanos[at] = new AtomicLong(System.nanoTime() - begin);
                  }
                }
              } catch (IOException failure) {
                throw new java.io.UncheckedIOException(failure);
              } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
              }
            });
      }
      end[0] = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
      begun.countDown();
    }
    long[] sorted =
        Arrays.stream(nanos).filter(n -> n != null).mapToLong(AtomicLong::get).sorted().toArray();
    System.out.printf(
        Locale.ROOT,
        "| `GET %s` | %d | %.0f | %.1f | %.1f | %d |%n",
        path,
        clients,
        (double) count.get() / seconds,
        sorted[sorted.length / 2] / MILLI,
        sorted[(int) (sorted.length * 0.99)] / MILLI,
        bytes.get());
  }
}
