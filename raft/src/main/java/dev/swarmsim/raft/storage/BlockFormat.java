package dev.swarmsim.raft.storage;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Format SWL2, whose segments can overwrite older ones. Each record of {@link SegmentFormat} is
 * split into blocks of one sector, big-endian.
 *
 * <pre>
 * header   magic "SWL2" (4)   CRC-32C (4)   sequence of the first record (8)   file id (8)
 *          {@link SegmentLink} (20)   zeros
 * block    CRC-32C (4)   length of the record (4)   sequence (8)   488 bytes of it   stamp (8)
 * </pre>
 *
 * <p>A record begins a new block, so no write changes a synced one. A block's checksum covers the
 * file id, its offset and all of it but the stamp. The stamp names the segment that wrote the end
 * of the block, which shows whether a write stopped inside it.
 *
 * @param fileId the first sequence of the first segment that this file held
 * @param firstSequence that of this segment, and so greater than any in the file's older blocks
 */
record BlockFormat(long fileId, long firstSequence) {
  static final int BLOCK_BYTES = 512;
  static final int HEADER_BYTES = 24;
  static final int LENGTH_AT = 4;
  static final int SEQUENCE_AT = 8;
  static final int PAYLOAD_AT = 16;
  static final int STAMP_AT = BLOCK_BYTES - Long.BYTES;
  static final int PAYLOAD_BYTES = STAMP_AT - PAYLOAD_AT;

  private static final int MAGIC = 0x53574C32;

  // Inverses modulo 2^64. They spread any change of a stamp, so that it names no older segment.
  private static final long SCRAMBLE = 0x9E3779B97F4A7C15L;
  private static final long UNSCRAMBLE = 0xF1DE83E19937733DL;

  /**
   * Reads the header at the start of the bytes; empty for another format.
   *
   * @throws CorruptLogException if it is invalid, because it is synced before the file is named
   */
  static Optional<BlockFormat> of(String path, long firstSequence, byte[] bytes) {
    var in = ByteBuffer.wrap(bytes);
    if (bytes.length < Integer.BYTES || in.getInt(0) != MAGIC) {
      return Optional.empty();
    }
    if (bytes.length >= HEADER_BYTES) {
      var format = new BlockFormat(in.getLong(16), firstSequence);
      if (Arrays.equals(format.header(), Arrays.copyOf(bytes, HEADER_BYTES))) {
        return Optional.of(format);
      }
    }
    throw new CorruptLogException(path, 0, "the header is not that of this segment");
  }

  byte[] header() {
    var header = ByteBuffer.allocate(HEADER_BYTES);
    header.putInt(MAGIC).putInt(0).putLong(firstSequence).putLong(fileId);
    var crc = new CRC32C();
    crc.update(header.array(), 0, HEADER_BYTES);
    return header.putInt(4, (int) crc.getValue()).array();
  }

  /** Returns the size of the blocks that hold a record of this length. */
  static long storedBytes(int recordBytes) {
    return Math.ceilDiv((long) recordBytes, PAYLOAD_BYTES) * BLOCK_BYTES;
  }

  /**
   * Completes a block whose payload is in place.
   *
   * @param at the start of the block in the buffer
   * @param offset the start of the block in the file
   */
  void seal(ByteBuffer blocks, int at, long offset, long sequence, int recordBytes) {
    blocks.putInt(at + LENGTH_AT, recordBytes).putLong(at + SEQUENCE_AT, sequence);
    blocks.putInt(at, checksum(blocks, at, offset));
    blocks.putLong(at + STAMP_AT, (firstSequence ^ place(offset)) * SCRAMBLE);
  }

  /** Returns whether some segment wrote this block to this offset of this file. */
  boolean isSound(ByteBuffer blocks, int at, long offset) {
    return blocks.getInt(at) == checksum(blocks, at, offset);
  }

  /** Returns whether the end of a block is as it was before this segment began. */
  boolean hasOlderStamp(ByteBuffer blocks, int at, long offset) {
    long stamp = blocks.getLong(at + STAMP_AT);
    long segment = (stamp * UNSCRAMBLE) ^ place(offset);
    return stamp == 0 || (segment >= fileId && segment < firstSequence);
  }

  private int checksum(ByteBuffer blocks, int at, long offset) {
    var crc = new CRC32C();
    crc.update(blocks.array(), blocks.arrayOffset() + at + LENGTH_AT, STAMP_AT - LENGTH_AT);
    return (int) (crc.getValue() ^ (place(offset) >>> Integer.SIZE));
  }

  private long place(long offset) {
    return (fileId * SCRAMBLE + offset) * SCRAMBLE;
  }
}
