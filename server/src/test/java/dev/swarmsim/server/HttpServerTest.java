package dev.swarmsim.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.http.HttpServer;
import dev.swarmsim.server.http.Limits;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HttpServerTest {
  /** Only for the tests of the timeout: in any other, a pause of the JVM could exceed it. */
  private static final Duration SHORT_TIMEOUT = Duration.ofMillis(400);

  private static final Duration LONG_TIMEOUT = Duration.ofMinutes(10);

  private HttpServer server;
  private InetSocketAddress address;

  private void listen(Duration timeout) throws IOException {
    server = new HttpServer(new Limits(1_000, 500, 200, 10_000, timeout, 100));
    address =
        server
            .open(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                request ->
                    CompletableFuture.completedFuture(
                        HttpResponse.text(200, request.method() + " " + request.body())))
            .address();
  }

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void pipelinedRequestsGetResponsesInOrder() throws IOException {
    listen(LONG_TIMEOUT);

    String response =
        say(
            "GET /a HTTP/1.1\r\nHost: x\r\n\r\n"
                + "POST /b HTTP/1.1\r\nHost: x\r\nContent-Length: 2\r\n\r\nhi"
                + "GET /c HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n");

    assertEquals(3, response.split("HTTP/1.1 200", -1).length - 1, response);
    assertTrue(response.indexOf("GET ") < response.indexOf("POST hi"), response);
  }

  @Test
  void invalidHttpIsRejected() throws IOException {
    listen(LONG_TIMEOUT);

    assertTrue(say("hello\r\n\r\n").startsWith("HTTP/1.1 400"));
  }

  @Test
  void lineAHeaderAndABodyBeyondTheirLimitsAreRejected() throws IOException {
    listen(LONG_TIMEOUT);

    assertTrue(say("GET /" + "a".repeat(300) + " HTTP/1.1\r\n\r\n").startsWith("HTTP/1.1 414"));
    assertTrue(
        say("GET / HTTP/1.1\r\nX: " + "a".repeat(600) + "\r\n\r\n").startsWith("HTTP/1.1 431"));
    assertTrue(
        say("POST / HTTP/1.1\r\nConnection: close\r\nContent-Length: 2000\r\n\r\n"
                + "a".repeat(2000))
            .startsWith("HTTP/1.1 413"));
  }

  @Test
  void slowClientIsDisconnected() throws IOException, InterruptedException {
    listen(SHORT_TIMEOUT);

    try (var socket = new Socket(address.getAddress(), address.getPort())) {
      socket.setSoTimeout(HangGuard.MILLIS);
      boolean open = true;
      for (int i = 0; open && i < 40; i++) {
        try {
          socket.getOutputStream().write('G');
          Thread.sleep(100);
        } catch (IOException reset) {
          open = false;
        }
      }
      assertTrue(!open || socket.getInputStream().read() < 0);
    }
  }

  @Test
  void idleConnectionIsClosed() throws IOException {
    listen(SHORT_TIMEOUT);

    try (var socket = new Socket(address.getAddress(), address.getPort())) {
      socket.setSoTimeout(HangGuard.MILLIS);

      assertEquals(-1, socket.getInputStream().read());
    }
  }

  private String say(String text) throws IOException {
    try (var socket = new Socket(address.getAddress(), address.getPort())) {
      socket.setSoTimeout(HangGuard.MILLIS);
      socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
      InputStream in = socket.getInputStream();
      var response = new StringBuilder();
      byte[] buffer = new byte[4096];
      try {
        for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
          response.append(new String(buffer, 0, n, StandardCharsets.UTF_8));
        }
      } catch (SocketException reset) {
        // A server that rejects a request need not read the rest, so the response so far counts.
        return response.toString();
      }
      return response.toString();
    }
  }
}
