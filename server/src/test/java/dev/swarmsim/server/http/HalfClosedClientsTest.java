package dev.swarmsim.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.swarmsim.server.HangGuard;
import io.netty.channel.epoll.Epoll;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients that close their side of an upgraded connection, as {@code docker run -i} does. */
class HalfClosedClientsTest {

  @TempDir private Path directory;
  private final CompletableFuture<String> received = new CompletableFuture<>();

  @Test
  void tcpClientGetsAResponseAfterClosingItsOutput() throws IOException {
    var loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    for (ListeningSockets sockets : ListeningSockets.all()) {
      try (var server = new HttpServer(Limits.DEFAULT, Optional.empty(), sockets)) {
        SocketAddress address = server.open(loopback, this::respondAtEndOfInput).address();

        assertEquals("heard it all", asked(address));
      }
    }
  }

  @Test
  void unixClientGetsAResponseAfterClosingItsOutput() throws IOException {
    assumeTrue(Epoll.isAvailable());
    Path path = directory.resolve("m1.sock");
    try (var server = new HttpServer(Limits.DEFAULT)) {
      server.open(path, this::respondAtEndOfInput);

      assertEquals("heard it all", asked(UnixDomainSocketAddress.of(path)));
    }
  }

  @Test
  void endOfUnixInputIsDetectedWithoutEpoll() throws Exception {
    Path path = directory.resolve("m1.sock");
    try (var server =
        new HttpServer(Limits.DEFAULT, Optional.empty(), ListeningSockets.all().getLast())) {
      server.open(path, this::respondAtEndOfInput);

      asked(UnixDomainSocketAddress.of(path));

      assertEquals("it all", received.get(HangGuard.SECONDS, TimeUnit.SECONDS));
    }
  }

  private CompletableFuture<HttpResponse> respondAtEndOfInput(HttpRequest request) {
    return CompletableFuture.completedFuture(
        new HttpResponse.Streamed(101, "text/plain", this::respondAtEndOfInput));
  }

  private void respondAtEndOfInput(HttpResponse.BodyWriter outlet) {
    var all = new StringBuilder();
    outlet.onInput(sent -> {
      sent.ifPresent(all::append);
      if (sent.isEmpty()) {
        received.complete(all.toString());
        outlet.write(("heard " + all).getBytes(StandardCharsets.UTF_8));
        outlet.end();
      }
      return CompletableFuture.completedFuture(null);
    });
  }

  private static String asked(SocketAddress address) throws IOException {
    try (var client = SocketChannel.open(family(address))) {
      assertTrue(client.connect(address));
      client.write(ascii("POST / HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\n\r\n"));
      InputStream responses = Channels.newInputStream(client);
      readHead(responses);
      client.write(ascii("it all"));
      client.shutdownOutput();
      return new String(responses.readAllBytes(), StandardCharsets.US_ASCII);
    }
  }

  private static void readHead(InputStream responses) throws IOException {
    var head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      int next = responses.read();
      assertTrue(next >= 0, head::toString);
      head.append((char) next);
    }
  }

  private static StandardProtocolFamily family(SocketAddress address) {
    return address instanceof UnixDomainSocketAddress
        ? StandardProtocolFamily.UNIX
        : StandardProtocolFamily.INET;
  }

  private static ByteBuffer ascii(String text) {
    return ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII));
  }
}
