package dev.swarmsim.raft.storage;

import static dev.swarmsim.raft.storage.BlockFormat.BLOCK_BYTES;
import static dev.swarmsim.raft.storage.BlockFormat.LENGTH_AT;
import static dev.swarmsim.raft.storage.BlockFormat.PAYLOAD_AT;
import static dev.swarmsim.raft.storage.BlockFormat.PAYLOAD_BYTES;
import static dev.swarmsim.raft.storage.BlockFormat.SEQUENCE_AT;
import static dev.swarmsim.raft.storage.BlockFormat.STAMP_AT;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads the records of a segment in {@link BlockFormat}, and tells a torn write from damage.
 *
 * <p>A block is <em>unwritten</em> if it is beyond the file's end, holds zeros, or is a sound block
 * of an older segment. A crash leaves some blocks of the last record unwritten, or stops inside its
 * last block, which then still has its older stamp. Any other broken record is damaged.
 */
final class BlockReader {
  private final String path;
  private final BlockFormat format;
  private final ByteBuffer bytes;
  private final long start;

  /**
   * Creates a reader for a segment or a part of it.
   *
   * @param start the offset of the bytes in their segment
   */
  BlockReader(String path, BlockFormat format, byte[] bytes, long start) {
    this.path = path;
    this.format = format;
    this.bytes = ByteBuffer.wrap(bytes);
    this.start = start;
  }

  /** Reads a whole segment. */
  SegmentFormat.Content content() {
    List<StoredRecord> records = recordsFrom(BLOCK_BYTES, format.firstSequence());
    if (records.isEmpty()) {
      // The first record is synced before the file gets its name.
      throw new CorruptLogException(
          path, BLOCK_BYTES, "record " + format.firstSequence() + " is damaged");
    }
    long valid = records.getLast().end();
    long sequence = format.firstSequence() + records.size();
    String problem = "record " + sequence + " is incomplete or its checksum is wrong";

    // Any block of a record has its length, and any block of a later one proves that it was synced.
    long end = isUnwritten(valid) ? valid : valid + BLOCK_BYTES;
    for (long block = valid; isPresent(block); block += BLOCK_BYTES) {
      if (sequenceOf(block) > sequence && isSound(block)) {
        var followed = new SegmentFormat.Break(valid, problem, Optional.of(block), true);
        return content(records, valid, block, Optional.of(followed));
      }
      if (sequenceOf(block) == sequence && isSound(block)) {
        end = valid + BlockFormat.storedBytes(lengthOf(block));
      }
    }
    if (end == valid) {
      return content(records, valid, valid, Optional.empty());
    }
    boolean torn = isTorn(valid, end);
    var broken =
        new SegmentFormat.Break(
            valid, torn ? problem : "record " + sequence + " is damaged", Optional.empty(), !torn);
    return content(records, valid, Math.clamp(end, valid, bytes.limit()), Optional.of(broken));
  }

  private SegmentFormat.Content content(
      List<StoredRecord> records, long valid, long used, Optional<SegmentFormat.Break> broken) {
    return new SegmentFormat.Content(records, valid, used, broken, Optional.of(format));
  }

  /**
   * Reads a part, whose records were intact when they were written or recovered.
   *
   * @param sequence that of the first record
   * @throws CorruptLogException if one is damaged
   */
  List<StoredRecord> part(long sequence) {
    List<StoredRecord> records = recordsFrom(start, sequence);
    long end = records.isEmpty() ? start : records.getLast().end();
    if (end < start + bytes.limit()) {
      throw new CorruptLogException(
          path, end, "record " + (sequence + records.size()) + " is damaged");
    }
    return records;
  }

  private List<StoredRecord> recordsFrom(long offset, long sequence) {
    var records = new ArrayList<StoredRecord>();
    Optional<StoredRecord> next = record(offset, sequence);
    while (next.isPresent()) {
      records.add(next.get());
      next = record(next.get().end(), sequence + records.size());
    }
    return records;
  }

  private Optional<StoredRecord> record(long offset, long sequence) {
    if (!belongsTo(offset, sequence) || lengthOf(offset) <= SegmentFormat.RECORD_HEADER_BYTES) {
      return Optional.empty();
    }
    long end = offset + BlockFormat.storedBytes(lengthOf(offset));
    if (!isPresent(end - BLOCK_BYTES)) {
      return Optional.empty();
    }
    byte[] record = new byte[lengthOf(offset)];
    int done = 0;
    for (long block = offset; block < end; block += BLOCK_BYTES) {
      if (!belongsTo(block, sequence)) {
        return Optional.empty();
      }
      int count = Math.min(PAYLOAD_BYTES, record.length - done);
      System.arraycopy(bytes.array(), at(block) + PAYLOAD_AT, record, done, count);
      done += count;
    }
    return SegmentFormat.isRecord(record, format.firstSequence(), sequence, offset)
        ? Optional.of(new StoredRecord(path, offset, end, record, 0))
        : Optional.empty();
  }

  private boolean isTorn(long offset, long end) {
    for (long block = offset; block < end; block += BLOCK_BYTES) {
      if (isUnwritten(block)) {
        return true;
      }
    }
    long last = end - BLOCK_BYTES;
    return !isSound(last) && format.hasOlderStamp(bytes, at(last), last) && isUnwritten(end);
  }

  private boolean isUnwritten(long block) {
    return !isPresent(block)
        || hasOnlyZeros(block)
        || (sequenceOf(block) < format.firstSequence() && isSound(block));
  }

  /** Leaves out the stamp, in which a write of zeros may have stopped. */
  private boolean hasOnlyZeros(long block) {
    for (int i = 0; i < STAMP_AT; i += Long.BYTES) {
      if (bytes.getLong(at(block) + i) != 0) {
        return false;
      }
    }
    return true;
  }

  private boolean belongsTo(long block, long sequence) {
    return isPresent(block) && sequenceOf(block) == sequence && isSound(block);
  }

  private boolean isPresent(long block) {
    return block + BLOCK_BYTES <= start + bytes.limit();
  }

  private boolean isSound(long block) {
    return format.isSound(bytes, at(block), block);
  }

  private long sequenceOf(long block) {
    return bytes.getLong(at(block) + SEQUENCE_AT);
  }

  private int lengthOf(long block) {
    return bytes.getInt(at(block) + LENGTH_AT);
  }

  private int at(long block) {
    return (int) (block - start);
  }
}
