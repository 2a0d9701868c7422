package dev.swarmsim.raft.storage;

import java.nio.ByteBuffer;

/**
 * Classifies a last record with a wrong checksum as either corruption or a torn write.
 *
 * <p>A record is written over zeros in one write. A crash leaves zeros in unwritten 512-byte
 * sectors or from some byte to the end, or leaves a short file. A record without such zeros is
 * therefore corrupt. A few zeros may be part of the data; such a record is corrupt if changing one
 * other byte fixes its checksum.
 */
final class BrokenRecord {
  private static final int SECTOR_BYTES = 512;

  /**
   * Maximum number of zeros, at the end or within a sector, that may be part of the data. Searching
   * n bytes for a single wrong one misclassifies a torn record with probability n / 2^24, so the
   * search is skipped if more is missing, as after most crashes.
   */
  private static final int MAX_OWN_ZEROS = 16;

  private static final int LENGTH_AT = 0;
  private static final int CHECKSUM_AT = 4;
  private static final int SEQUENCE_AT = 8;

  private final ByteBuffer segment;
  private final long firstSequence;
  private final long sequence;
  private final int offset;

  /**
   * Examines a broken record that no valid record follows.
   *
   * @param segment all bytes of the segment
   * @param firstSequence sequence of the segment's first record
   * @param sequence expected sequence of the record
   * @param offset start of the record
   */
  BrokenRecord(ByteBuffer segment, long firstSequence, long sequence, int offset) {
    this.segment = segment;
    this.firstSequence = firstSequence;
    this.sequence = sequence;
    this.offset = offset;
  }

  /** Returns whether the record is corrupt, that is, no crash can explain it. */
  boolean damaged() {
    if (segment.limit() - offset < SegmentFormat.RECORD_HEADER_BYTES) {
      return false;
    }
    int length = segment.getInt(offset + LENGTH_AT);
    return hasWrongLength(length) || (fits(length) && damaged(length));
  }

  private boolean damaged(int length) {
    int end = end(length);
    int zeros = zerosOfCrash(end);
    if (zeros == 0) {
      return true;
    }
    int difference = segment.getInt(offset + CHECKSUM_AT) ^ checksum(length);
    if (segment.getLong(offset + SEQUENCE_AT) != sequence) {
      return difference == 0;
    }
    return isOneByte(difference) || (zeros <= MAX_OWN_ZEROS && hasWrongByte(difference, end));
  }

  /** Returns whether the record is intact except for one byte of its length. */
  private boolean hasWrongLength(int length) {
    if (segment.getLong(offset + SEQUENCE_AT) != sequence) {
      return false;
    }
    int stored = segment.getInt(offset + CHECKSUM_AT);
    for (int at = 0; at < Integer.BYTES; at++) {
      int shift = Byte.SIZE * (Integer.BYTES - 1 - at);
      for (int change = 1; change <= 0xFF; change++) {
        int other = length ^ (change << shift);
        if (fits(other) && checksum(other) == stored) {
          return !isZeroOfCrash(offset + at, end(other));
        }
      }
    }
    return false;
  }

  /** Returns whether the body is intact except for one byte. */
  private boolean hasWrongByte(int difference, int end) {
    int state = difference;
    for (int at = end - 1; at >= offset + SegmentFormat.RECORD_HEADER_BYTES; at--) {
      state = Crc32cStep.before(state);
      if (isLowestByte(state)) {
        return !isZeroOfCrash(at, end);
      }
    }
    return false;
  }

  private static boolean isLowestByte(int value) {
    return value >>> Byte.SIZE == 0;
  }

  private static boolean isOneByte(int difference) {
    int zeroBytes = Integer.numberOfTrailingZeros(difference) / Byte.SIZE;
    return isLowestByte(difference >>> (zeroBytes * Byte.SIZE));
  }

  /** Counts the bytes that a crash may have lost, assuming the record ends at {@code end}. */
  private int zerosOfCrash(int end) {
    int kept = endWithoutZeros(offset, end);
    int zeros = end - kept;
    for (int from = offset; from < kept; from = endOfSector(from)) {
      int to = Math.min(kept, endOfSector(from));
      zeros += onlyZeros(from, to) ? to - from : 0;
    }
    return zeros;
  }

  /** Returns whether that byte may be zero because a crash lost it. */
  private boolean isZeroOfCrash(int at, int end) {
    int sector = Math.max(offset, endOfSector(at) - SECTOR_BYTES);
    return onlyZeros(at, end) || onlyZeros(sector, Math.min(end, endOfSector(at)));
  }

  private boolean onlyZeros(int from, int to) {
    return endWithoutZeros(from, to) == from;
  }

  private int endWithoutZeros(int from, int to) {
    int end = to;
    while (end > from && segment.get(end - 1) == 0) {
      end--;
    }
    return end;
  }

  private static int endOfSector(int at) {
    return (at / SECTOR_BYTES + 1) * SECTOR_BYTES;
  }

  private boolean fits(int length) {
    return length > 0 && length <= segment.limit() - offset - SegmentFormat.RECORD_HEADER_BYTES;
  }

  private int end(int length) {
    return offset + SegmentFormat.RECORD_HEADER_BYTES + length;
  }

  private int checksum(int length) {
    return SegmentFormat.checksum(segment, firstSequence, sequence, offset, length);
  }
}
