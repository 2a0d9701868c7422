package dev.swarmsim.raft.storage;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.codec.FieldReader;
import dev.swarmsim.raft.wire.WireRecord;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/** An intact record of a segment, and its location. */
final class StoredRecord {
  private final String path;
  private final long offset;
  private final long end;
  private final int at;
  private final long sequence;
  private final byte[] segment;
  private final int length;
  private final Optional<RecordBody> usual;
  private final boolean checkpoint;

  /**
   * Parses a record.
   *
   * @param offset where it begins in its file
   * @param end where the next record would begin
   * @param segment must not change afterwards, because commands are views of it
   * @param at where its header is in that array
   * @throws CorruptLogException if it is no {@code WireRecord}
   */
  StoredRecord(String path, long offset, long end, byte[] segment, int at) {
    this.path = path;
    this.offset = offset;
    this.end = end;
    this.at = at;
    this.sequence = SegmentFormat.sequenceOf(segment, at);
    this.segment = segment;
    this.length = ByteBuffer.wrap(segment).getInt(at);
    this.usual = RecordBody.read(new FieldReader(segment, bodyOffset(), bodyOffset() + length));
    this.checkpoint = usual.isPresent() ? usual.get().snapshot().isPresent() : wire().hasSnapshot();
  }

  long offset() {
    return offset;
  }

  long end() {
    return end;
  }

  long sequence() {
    return sequence;
  }

  int checksum() {
    return ByteBuffer.wrap(segment).getInt(at + Integer.BYTES);
  }

  /** Returns the length of the body. */
  int lengthBytes() {
    return length;
  }

  private int bodyOffset() {
    return at + SegmentFormat.RECORD_HEADER_BYTES;
  }

  /** Returns the position of the snapshot if this is a valid provisional checkpoint. */
  Optional<LogPosition> provisional() {
    return usual.flatMap(RecordBody::provisional);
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
      return WireRecord.parser().parseFrom(segment, bodyOffset(), length);
    } catch (InvalidProtocolBufferException e) {
      throw new CorruptLogException(
          path, offset, "record " + sequence + " is no record of this version: " + e.getMessage());
    }
  }

  /** Returns header and body. */
  byte[] encoded() {
    return Arrays.copyOfRange(segment, at, bodyOffset() + length);
  }
}
