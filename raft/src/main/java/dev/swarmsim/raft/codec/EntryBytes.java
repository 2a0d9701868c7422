package dev.swarmsim.raft.codec;

import com.google.protobuf.CodedOutputStream;
import dev.swarmsim.raft.Entry;
import java.io.IOException;

/**
 * Encodes an entry as a {@code WireEntry}.
 *
 * @deprecated use {@link WireTypes#toWire(Entry)}, or {@link LogFields} for speed
 */
@Deprecated
public final class EntryBytes {
  private EntryBytes() {}

  /** Returns how many bytes {@link #write} will write. */
  public static int size(Entry entry) {
    return WireTypes.toWire(entry).getSerializedSize();
  }

  /**
   * Writes the entry, without its length.
   *
   * @throws IOException if the stream fails or has no room
   */
  public static void write(Entry entry, CodedOutputStream out) throws IOException {
    WireTypes.toWire(entry).writeTo(out);
  }

  /** Returns how many bytes {@link #writeNumber} will write. */
  public static int sizeOfNumber(int field, long value) {
    return value == 0 ? 0 : CodedOutputStream.computeUInt64Size(field, value);
  }

  /**
   * Writes a number as proto3 does: 0 is not written.
   *
   * @throws IOException if the stream fails or has no room
   */
  public static void writeNumber(int field, long value, CodedOutputStream out) throws IOException {
    if (value != 0) {
      out.writeUInt64(field, value);
    }
  }
}
