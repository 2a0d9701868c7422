package org.teavm.classlib.java.util.zip;

import java.nio.ByteBuffer;

/** The Castagnoli checksum (RFC 3720), for the records of the Raft log. */
public final class TCRC32C {
  private static final int[] TABLE = new int[256];

  static {
    for (int i = 0; i < TABLE.length; i++) {
      TABLE[i] = i;
      for (int bit = 0; bit < 8; bit++) {
        TABLE[i] = (TABLE[i] >>> 1) ^ ((TABLE[i] & 1) * 0x82f63b78);
      }
    }
  }

  private int remainder = -1;

  public void reset() {
    remainder = -1;
  }

  public long getValue() {
    return ~remainder & 0xffffffffL;
  }

  public void update(ByteBuffer buffer) {
    byte[] bytes = new byte[buffer.remaining()];
    buffer.get(bytes);
    update(bytes);
  }

  public void update(byte[] bytes) {
    update(bytes, 0, bytes.length);
  }

  public void update(byte[] bytes, int offset, int length) {
    int[] table = TABLE;
    int sum = remainder;
    for (int i = 0; i < length; i++) {
      sum = (sum >>> 8) ^ table[(sum ^ bytes[offset + i]) & 0xff];
    }
    remainder = sum;
  }
}
