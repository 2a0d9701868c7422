package dev.swarmsim.server.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;

/**
 * Encodes response bodies. Connections that send the same large string share one direct buffer, so
 * that 200 clients of a 2 MB list need neither 200 copies nor the time to make them.
 */
final class EncodedBodies implements AutoCloseable {
  static final int MIN_SHARED_CHARACTERS = 64 << 10;
  static final int MAX_ENTRIES = 4;

  private record Encoded(String body, ByteBuf bytes) {}

  private final ArrayDeque<Encoded> recent = new ArrayDeque<>();

  /** Returns a body in UTF-8. The caller must release the buffer. */
  ByteBuf encode(String body) {
    return body.length() < MIN_SHARED_CHARACTERS
        ? Unpooled.wrappedBuffer(body.getBytes(StandardCharsets.UTF_8))
        : shared(body);
  }

  private synchronized ByteBuf shared(String body) {
    for (Encoded known : recent) {
      // Constant time for the same instance, which is what handlers with a cache return.
      if (known.body().equals(body)) {
        return known.bytes().retainedDuplicate();
      }
    }
    if (recent.size() == MAX_ENTRIES) {
      recent.removeLast().bytes().release();
    }
    byte[] utf8 = body.getBytes(StandardCharsets.UTF_8);
    ByteBuf bytes = ByteBufAllocator.DEFAULT.directBuffer(utf8.length).writeBytes(utf8);
    recent.addFirst(new Encoded(body, bytes));
    return bytes.retainedDuplicate();
  }

  @Override
  public synchronized void close() {
    recent.forEach(known -> known.bytes().release());
    recent.clear();
  }
}
