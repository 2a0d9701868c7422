package dev.swarmsim.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.server.HangGuard;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Clients that vanish, do not read, or ask too much. After each test every buffer must have been
 * given back: the server takes them from an allocator that counts to the byte.
 */
class BadClientsTest {
  private static final int CONNECTIONS = 150;
  private static final byte[] PIECE = new byte[10_000];

  private final UnpooledByteBufAllocator buffers = new UnpooledByteBufAllocator(false);
  private final AtomicInteger requests = new AtomicInteger();
  private final AtomicInteger closed = new AtomicInteger();
  private final List<HttpResponse.BodyWriter> streams = new CopyOnWriteArrayList<>();
  private HttpServer server;
  private InetSocketAddress address;

  @BeforeEach
  void listen() throws IOException {
    listen(Duration.ofHours(1));
  }

  private void listen(Duration timeout) throws IOException {
    var limits = new Limits(1_000, 500, 200, 100_000, timeout, CONNECTIONS);
    server = new HttpServer(limits, Optional.of(buffers), ListeningSockets.best());
    address =
        server
            .open(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), this::response)
            .address();
  }

  private CompletableFuture<HttpResponse> response(HttpRequest request) {
    requests.incrementAndGet();
    return switch (request.path()) {
      case "/stream" ->
          CompletableFuture.completedFuture(
              new HttpResponse.Streamed(
                  200,
                  "text/plain",
                  outlet -> {
                    outlet.onClose(closed::incrementAndGet);
                    streams.add(outlet);
                  }));
      case "/large" ->
          CompletableFuture.completedFuture(HttpResponse.text(200, "x".repeat(1_000_000)));
      case "/never" -> new CompletableFuture<>();
      default -> CompletableFuture.completedFuture(HttpResponse.text(200, request.path()));
    };
  }

  @AfterEach
  void nothingIsKept() {
    server.close();
    eventually(() -> buffers.metric().usedHeapMemory() == 0, "heap buffers are given back");
    eventually(() -> buffers.metric().usedDirectMemory() == 0, "direct buffers are given back");
  }

  @Test
  void disconnectedStreamReadersAreReleased() throws IOException {
    List<Socket> followers = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      followers.add(send("GET /stream HTTP/1.1\r\nHost: x\r\n\r\n"));
    }
    eventually(() -> streams.size() == 100, "all follow");
    streams.forEach(stream -> stream.write(PIECE));

    for (Socket follower : followers) {
      // A reset, as of a process that was killed.
      follower.setSoLinger(true, 0);
      follower.close();
    }

    eventually(() -> closed.get() == 100, "all are forgotten");
    streams.forEach(stream -> stream.write(PIECE));
  }

  @Test
  void streamReaderThatDoesNotReadIsDisconnected() throws IOException {
    try (Socket follower = send("GET /stream HTTP/1.1\r\nHost: x\r\n\r\n")) {
      eventually(() -> streams.size() == 1, "it follows");
      HttpResponse.BodyWriter stream = streams.getFirst();

      // The kernel buffers more than that, but its buffer is bounded too.
      for (int i = 0; i < 2_000 && closed.get() == 0; i++) {
        stream.write(PIECE);
      }

      eventually(() -> closed.get() == 1, "it is cut off");
      assertTrue(follower.isConnected());
    }
  }

  @Test
  void clientThatSendsWithoutReadingIsThrottled() throws IOException {
    server.close();
    listen(Duration.ofMillis(1_500));

    // After a stall, this timeout may close a connection before its first request.
    for (int i = 0; i < 10 && requests.get() == 0; i++) {
      try (Socket client = send("GET /large HTTP/1.1\r\nHost: x\r\n\r\n".repeat(500))) {
        eventually(() -> isClosed(client), "it is cut off");
      }
    }

    assertTrue(requests.get() > 0 && requests.get() < 50, requests + " requests");
  }

  @Test
  void disconnectBeforeTheResponseIsNoticed() throws IOException {
    for (int i = 0; i < 300; i++) {
      send("GET /never HTTP/1.1\r\nHost: x\r\n\r\n").close();
    }

    // More than the listener's connection limit, so they must have been released.
    assertTrue(say("GET /a HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n").endsWith("/a"));
  }

  @Test
  void connectionsBeyondTheLimitAreClosedAndTheOthersServed() throws IOException {
    List<Socket> clients = new ArrayList<>();
    for (int i = 0; i < 200; i++) {
      clients.add(send("GET /stream HTTP/1.1\r\nHost: x\r\n\r\n"));
    }

    eventually(() -> streams.size() >= CONNECTIONS, "those within the limit follow");
    // Two threads may each accept one concurrently.
    assertTrue(streams.size() <= CONNECTIONS + 1, streams.size() + " follow");
    for (Socket client : clients) {
      client.close();
    }

    eventually(() -> closed.get() == streams.size(), "and are forgotten");
    assertTrue(say("GET /a HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n").endsWith("/a"));
  }

  @Test
  void requestBehindAStreamIsServedAfterIt() throws IOException {
    try (Socket client =
        send(
            """
            GET /stream HTTP/1.1\r
            Host: x\r
            \r
            GET /a HTTP/1.1\r
            Host: x\r
            \r
            GET /b HTTP/1.1\r
            Host: x\r
            Connection: close\r
            \r
            """)) {
      eventually(() -> streams.size() == 1, "it follows");
      HttpResponse.BodyWriter stream = streams.getFirst();

      stream.write("piece".getBytes(StandardCharsets.UTF_8));
      stream.end();

      String all = rest(client);
      assertTrue(all.indexOf("piece") < all.indexOf("/a"), all);
      assertTrue(all.endsWith("/b"), all);
      assertEquals(1, closed.get());
    }
  }

  @Test
  void oldClientGetsAStreamWithoutChunks() throws IOException {
    try (Socket client = send("GET /stream HTTP/1.0\r\n\r\n")) {
      eventually(() -> streams.size() == 1, "it follows");

      streams.getFirst().write("piece".getBytes(StandardCharsets.UTF_8));
      streams.getFirst().end();

      String all = rest(client);
      assertTrue(all.endsWith("\r\n\r\npiece"), all);
    }
  }

  private Socket send(String text) throws IOException {
    var socket = new Socket(address.getAddress(), address.getPort());
    socket.setSoTimeout(HangGuard.MILLIS);
    try {
      socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    } catch (IOException reset) {
      // Some tests expect the connection to be closed immediately.
    }
    return socket;
  }

  private String say(String text) throws IOException {
    long deadline = System.nanoTime() + HangGuard.TIMEOUT.toNanos();
    while (System.nanoTime() < deadline) {
      try (Socket socket = send(text)) {
        String response = rest(socket);
        if (!response.isEmpty()) {
          return response;
        }
      }
    }
    return "";
  }

  private static String rest(Socket socket) throws IOException {
    var all = new StringBuilder();
    InputStream in = socket.getInputStream();
    byte[] buffer = new byte[4096];
    try {
      for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
        all.append(new String(buffer, 0, n, StandardCharsets.UTF_8));
      }
    } catch (IOException reset) {
      return all.toString();
    }
    return all.toString();
  }

  /** Whether the server has closed it, seen by writing, since nothing is read. */
  private static boolean isClosed(Socket socket) {
    try {
      socket.getOutputStream().write("GET /a HTTP/1.1\r\n".getBytes(StandardCharsets.UTF_8));
      return false;
    } catch (IOException closed) {
      return true;
    }
  }

  private static void eventually(BooleanSupplier holds, String what) {
    long deadline = System.nanoTime() + HangGuard.TIMEOUT.toNanos();
    while (!holds.getAsBoolean()) {
      assertTrue(System.nanoTime() < deadline, "not in time: " + what);
      try {
        Thread.sleep(10);
      } catch (InterruptedException stopped) {
        throw new IllegalStateException(stopped);
      }
    }
  }
}
