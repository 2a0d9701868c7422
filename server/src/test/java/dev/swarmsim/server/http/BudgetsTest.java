package dev.swarmsim.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpRequestDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the limits that connections share. */
class BudgetsTest {
  /** A connection whose client reads only when the test says so. */
  private static final class Client extends ChannelOutboundHandlerAdapter {
    private final Deque<ChannelPromise> unread = new ArrayDeque<>();
    private final EmbeddedChannel channel = new EmbeddedChannel(this);
    private final StringBuilder received = new StringBuilder();
    private final SendQueue queue;

    Client(SendBudget budget) {
      queue = new SendQueue(channel, 10_000, budget, 100, bytes -> bytes);
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
      received.append(((ByteBuf) message).toString(StandardCharsets.UTF_8));
      unread.add(promise);
    }

    void readAll() {
      while (!unread.isEmpty()) {
        unread.remove().trySuccess();
      }
    }
  }

  @Test
  void sequenceIsComputedAsTheClientReadsAndKeepsItsPlace() {
    var client = new Client(SendBudget.NONE);
    var computed = new AtomicInteger();
    client.queue.addAll(() ->
        IntStream.range(0, 100)
            .mapToObj(_ -> {
              computed.incrementAndGet();
              return new byte[1000];
            })
            .iterator());
    client.queue.add(new byte[] {'!'});

    assertEquals(1, computed.get());
    client.readAll();
    assertEquals("\0".repeat(100_000) + "!", client.received.toString());
  }

  @Test
  void oldestUnreadDataLosesItsConnection() {
    var budget = new SendBudget(12_000);
    List<Client> clients = Stream.generate(() -> new Client(budget)).limit(3).toList();
    clients.forEach(client -> client.queue.add(new byte[5000]));

    assertEquals(
        List.of(false, true, true),
        clients.stream().map(client -> client.channel.isOpen()).toList());
  }

  @Test
  void sharedChunkCountsOnceAndSentOnesNotAtAll() {
    var budget = new SendBudget(12_000);
    List<Client> clients = Stream.generate(() -> new Client(budget)).limit(5).toList();
    for (int round = 0; round < 10; round++) {
      byte[] chunk = new byte[5000];
      clients.forEach(client -> client.queue.add(chunk));
      clients.forEach(Client::readAll);
    }

    assertTrue(clients.stream().allMatch(client -> client.received.length() == 50_000));
  }

  @Test
  void bodyBeyondTheBudgetIsRejectedUntilAnotherIsHandled() {
    var budget = new ReceiveBudget(150_000);
    var handled = new CompletableFuture<HttpResponse>();

    assertEquals(0, post(budget, handled, 100_000));
    assertEquals(429, post(budget, handled, 100_000));
    assertEquals(0, post(budget, handled, 60_000), "a small body still fits");
    handled.complete(HttpResponse.empty(204));
    assertEquals(204, post(budget, handled, 100_000));
  }

  /** Sends a request on a new connection, and returns its status; 0 while it waits. */
  private static int post(
      ReceiveBudget budget, CompletableFuture<HttpResponse> handled, int bytes) {
    ReceiveBudget.Counter counter = budget.new Counter(1 << 20);
    var channel =
        new EmbeddedChannel(
            new HttpRequestDecoder(),
            counter,
            new HttpObjectAggregator(1 << 20),
            new ConnectionHandler(
                _ -> handled,
                Limits.DEFAULT,
                new RequestTimeout(1000),
                new EncodedBodies(),
                counter,
                SendBudget.NONE));
    channel.writeInbound(
        Unpooled.copiedBuffer(
            "POST / HTTP/1.1\r\nContent-Length: " + bytes + "\r\n\r\n" + "x".repeat(bytes),
            StandardCharsets.UTF_8));
    FullHttpResponse response = channel.readOutbound();
    return response == null ? 0 : response.status().code();
  }
}
