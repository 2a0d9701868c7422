package dev.swarmsim.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class EncodedBodiesTest {
  @Test
  void slowReaderKeepsItsBodyAfterEviction() {
    String body = "é".repeat(EncodedBodies.MIN_SHARED_CHARACTERS);
    try (var bodies = new EncodedBodies()) {
      ByteBuf fast = bodies.encode(body);
      ByteBuf slow = bodies.encode(body);
      assertSame(root(fast), root(slow));

      fast.skipBytes(fast.readableBytes()).release();
      for (int i = 0; i < EncodedBodies.MAX_ENTRIES; i++) {
        bodies.encode(body + i).release();
      }

      assertEquals(body, slow.toString(StandardCharsets.UTF_8));
      assertTrue(slow.release());
    }
  }

  /** Netty's leak detector puts a further wrapper around a random sample of the buffers. */
  private static ByteBuf root(ByteBuf buffer) {
    return buffer.unwrap() == null ? buffer : root(buffer.unwrap());
  }
}
