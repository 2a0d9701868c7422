package dev.swarmsim.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests the bytes that a client sends after an HTTP upgrade. */
class RawInputTest {
  private static final int PIECE = 600_000;

  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final RawInput incoming = new RawInput(channel, StandardCharsets.UTF_8);

  RawInputTest() {
    channel.pipeline().addLast(incoming);
  }

  @Test
  void readingPausesWhileTheBufferIsFull() {
    Queue<CompletableFuture<Void>> unused = new ArrayDeque<>();
    incoming.subscribe(_ -> {
      var used = new CompletableFuture<Void>();
      unused.add(used);
      return used;
    });

    sendPiece();
    assertTrue(channel.config().isAutoRead());
    sendPiece();
    assertFalse(channel.config().isAutoRead());
    unused.remove().complete(null);
    assertTrue(channel.config().isAutoRead());
  }

  @Test
  void inputWithoutAConsumerIsBufferedAndReadingPauses() {
    List<Integer> received = new ArrayList<>();

    sendPiece();
    sendPiece();
    assertFalse(channel.config().isAutoRead());
    incoming.subscribe(text -> {
      received.add(text.map(String::length).orElse(0));
      return CompletableFuture.completedFuture(null);
    });

    assertEquals(List.of(PIECE, PIECE), received);
    assertTrue(channel.config().isAutoRead());
  }

  private void sendPiece() {
    channel.writeInbound(Unpooled.wrappedBuffer(new byte[PIECE]));
  }
}
