package dev.swarmsim.raft.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;

/**
 * Reads protobuf fields that come in a known order, faster than {@code CodedInputStream}. It throws
 * nothing: unexpected or malformed bytes make {@link #isComplete} false, and the generated classes
 * must then parse the message.
 */
public final class FieldReader {
  private static final int TYPE_BITS = 3;

  private final byte[] bytes;
  private final int end;
  private int position;
  private int limit;
  private boolean failed;

  /** Reads an array that never changes again, because byte strings are views of it. */
  public FieldReader(byte[] bytes) {
    this(bytes, 0, bytes.length);
  }

  /** Reads a range of an array that never changes again. */
  public FieldReader(byte[] bytes, int from, int to) {
    this.bytes = bytes;
    this.position = from;
    this.limit = to;
    this.end = to;
  }

  /** Reads a number if it is the next field, whose number must be below 16; otherwise returns 0. */
  public long number(int field) {
    return skip(field << TYPE_BITS | WireFormat.WIRETYPE_VARINT) ? varint() : 0;
  }

  /**
   * Skips the tag of a nested message or byte string, if it is next. The number must be below 16.
   */
  public boolean skipTag(int field) {
    return skip(field << TYPE_BITS | WireFormat.WIRETYPE_LENGTH_DELIMITED);
  }

  /** Reads the tag of any nested message, and returns its field number. */
  public long nestedField() {
    long tag = varint();
    failed |= WireFormat.getTagWireType((int) tag) != WireFormat.WIRETYPE_LENGTH_DELIMITED;
    return tag >>> TYPE_BITS;
  }

  /** Reads a byte string, after its tag. */
  public ByteString bytes() {
    int length = length();
    position += length;
    return UnsafeByteOperations.unsafeWrap(bytes, position - length, length);
  }

  /** Enters a nested message after its tag, and returns the argument for {@link #leave}. */
  public int enter() {
    int outer = limit;
    int length = length();
    limit = position + length;
    return outer;
  }

  /** Leaves a nested message, which must have been read to its end. */
  public void leave(int outer) {
    failed |= position != limit;
    limit = outer;
  }

  /** Marks the message as unexpected, such as for an invalid value. */
  public void fail() {
    failed = true;
  }

  /** Returns whether all bytes were read and were as expected. */
  public boolean isComplete() {
    return !failed && position == end;
  }

  private boolean skip(int tag) {
    boolean next = position < limit && bytes[position] == tag;
    position += next ? 1 : 0;
    return next;
  }

  private int length() {
    long length = varint();
    failed |= length < 0 || length > limit - position;
    return failed ? 0 : (int) length;
  }

  private long varint() {
    long value = 0;
    int at = position;
    for (int shift = 0; shift < Long.SIZE && at < limit; shift += 7) {
      byte next = bytes[at++];
      value |= (next & 0x7FL) << shift;
      if (next >= 0) {
        position = at;
        return value;
      }
    }
    failed = true;
    return 0;
  }
}
