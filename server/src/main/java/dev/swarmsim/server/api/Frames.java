package dev.swarmsim.server.api;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Encodes frames of Docker's multiplexed stream: an 8-byte header with stream and length, then the
 * text.
 */
final class Frames {
  private static final byte STANDARD_OUTPUT = 1;
  private static final byte STANDARD_ERROR = 2;
  private static final int HEADER_BYTES = 8;

  private Frames() {}

  static byte[] of(String text, boolean error) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return ByteBuffer.allocate(HEADER_BYTES + bytes.length)
        .put(error ? STANDARD_ERROR : STANDARD_OUTPUT)
        .put(new byte[3])
        .putInt(bytes.length)
        .put(bytes)
        .array();
  }
}
