package dev.swarmsim.raft.storage;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.swarmsim.raft.wire.WireRecord;
import java.util.Optional;

/** An intact record of a segment, and its location. */
final class StoredRecord {
  private final String path;
  private final long offset;
  private final long sequence;
  private final byte[] bytes;
  private final Optional<RecordBody> usual;
  private final boolean checkpoint;

  /**
   * Parses a record.
   *
   * @param bytes its body, which must not change afterwards
   * @throws CorruptLogException if it is no {@code WireRecord}
   */
  StoredRecord(String path, long offset, long sequence, byte[] bytes) {
    this.path = path;
    this.offset = offset;
    this.sequence = sequence;
    this.bytes = bytes;
    this.usual = RecordBody.read(bytes);
    this.checkpoint = usual.isPresent() ? usual.get().snapshot().isPresent() : wire().hasSnapshot();
  }

  long offset() {
    return offset;
  }

  long sequence() {
    return sequence;
  }

  /** Returns the length of the body. */
  int lengthBytes() {
    return bytes.length;
  }

  boolean isCheckpoint() {
    return checkpoint;
  }

  /**
   * Returns the content.
   *
   * @throws IllegalArgumentException if a value is invalid
   */
  RecordBody body() {
    return usual.isPresent() ? usual.get() : RecordBody.of(wire());
  }

  /** Returns the content without validating its values. */
  WireRecord wire() {
    try {
      return WireRecord.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new CorruptLogException(
          path, offset, "record " + sequence + " is no record of this version: " + e.getMessage());
    }
  }

  /** Returns header and body as they are in the segment that begins with this sequence. */
  byte[] encoded(long firstSequence) {
    byte[] record = new byte[SegmentFormat.RECORD_HEADER_BYTES + bytes.length];
    System.arraycopy(bytes, 0, record, SegmentFormat.RECORD_HEADER_BYTES, bytes.length);
    SegmentFormat.putRecordHeader(record, bytes.length, firstSequence, offset, sequence);
    return record;
  }
}
