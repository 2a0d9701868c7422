package dev.swarmsim.raft.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Writes protobuf fields into a growing array. Unlike {@code CodedOutputStream} it needs no sizes
 * in advance, so a message is traversed once. Field numbers must be below 16.
 */
public final class FieldWriter {
  private static final int TYPE_BITS = 3;

  /** A tag and the longest varint. */
  private static final int MAX_HEAD_BYTES = 11;

  private byte[] bytes;
  private int size;

  /** Creates an empty writer with room for about this many bytes. */
  public FieldWriter(int capacity) {
    bytes = new byte[capacity];
  }

  /**
   * Returns the array whose first {@link #size} bytes were written. A later write may replace it.
   */
  public byte[] array() {
    return bytes;
  }

  /** Returns the number of bytes written. */
  public int size() {
    return size;
  }

  /** Discards all bytes and keeps the array. */
  public void clear() {
    size = 0;
  }

  /** Appends zeros, such as the room for a header. */
  public void zeros(int count) {
    reserve(count);
    Arrays.fill(bytes, size, size + count, (byte) 0);
    size += count;
  }

  /** Writes an unsigned number as proto3 does: 0 is not written. */
  public void number(int field, long value) {
    if (value != 0) {
      head(field << TYPE_BITS | WireFormat.WIRETYPE_VARINT, value);
    }
  }

  /** Writes a byte string, also an empty one. */
  public void bytes(int field, ByteString value) {
    int length = value.size();
    head(field << TYPE_BITS | WireFormat.WIRETYPE_LENGTH_DELIMITED, length);
    reserve(length);
    value.copyTo(bytes, size);
    size += length;
  }

  /** Writes a string as proto3 does: an empty one is not written. */
  public void text(int field, String value) {
    if (!value.isEmpty()) {
      byte[] utf8 = value.getBytes(StandardCharsets.UTF_8);
      head(field << TYPE_BITS | WireFormat.WIRETYPE_LENGTH_DELIMITED, utf8.length);
      reserve(utf8.length);
      System.arraycopy(utf8, 0, bytes, size, utf8.length);
      size += utf8.length;
    }
  }

  /**
   * Begins a nested message, and returns the argument for {@link #end}.
   *
   * @param expectedBytes an estimate of its size; if the size takes more or fewer bytes than the
   *     estimate, the message is moved
   */
  public int begin(int field, int expectedBytes) {
    int lengthAt = size + 1;
    head(field << TYPE_BITS | WireFormat.WIRETYPE_LENGTH_DELIMITED, expectedBytes);
    return lengthAt;
  }

  /** Ends a nested message by replacing the estimate with its size. */
  public void end(int lengthAt) {
    int start = lengthAt + 1;
    while (bytes[start - 1] < 0) {
      start++;
    }
    int length = size - start;
    int shift = lengthAt + CodedOutputStream.computeUInt32SizeNoTag(length) - start;
    if (shift != 0) {
      reserve(shift);
      System.arraycopy(bytes, start, bytes, start + shift, length);
      size += shift;
    }
    var _ = putVarint(lengthAt, length);
  }

  private void head(int tag, long value) {
    reserve(MAX_HEAD_BYTES);
    bytes[size] = (byte) tag;
    size = putVarint(size + 1, value);
  }

  /** Returns the position after the number. */
  private int putVarint(int position, long value) {
    byte[] target = bytes;
    int at = position;
    long rest = value;
    while ((rest & ~0x7FL) != 0) {
      target[at++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    target[at] = (byte) rest;
    return at + 1;
  }

  private void reserve(int more) {
    if (more > bytes.length - size) {
      bytes = Arrays.copyOf(bytes, Math.max(Math.addExact(size, more), size + size / 2));
    }
  }
}
