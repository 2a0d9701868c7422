package dev.swarmsim.raft.storage;

import static dev.swarmsim.raft.storage.BlockFormat.BLOCK_BYTES;
import static dev.swarmsim.raft.storage.BlockFormat.PAYLOAD_AT;
import static dev.swarmsim.raft.storage.BlockFormat.PAYLOAD_BYTES;
import static dev.swarmsim.raft.storage.BlockFormat.STAMP_AT;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Writes records in {@link BlockFormat}. Each write ends with zeros up to the end of a page,
 * because the kernel would first read an old page that is overwritten only in part.
 */
final class BlockWriter {
  static final int PAGE_BYTES = 4096;

  /** A piece of this size is still in the processor's cache when it is written. */
  private static final int PIECE_BYTES = 128 << 10;

  private final ByteBuffer piece = ByteBuffer.allocate(PIECE_BYTES);

  /** Rounds up to whole pages. */
  static long pages(long bytes) {
    return Math.ceilDiv(bytes, PAGE_BYTES) * PAGE_BYTES;
  }

  /**
   * Writes the first {@code length} bytes of a record, from the start of a block on.
   *
   * @param zerosUntil the offset up to which zeros follow, if that is beyond the last page
   */
  void write(
      DiskFile file, BlockFormat format, long offset, byte[] record, int length, long zerosUntil) {
    long sequence = SegmentFormat.sequenceOf(record, 0);
    byte[] out = piece.array();
    long from = offset;
    int filled = 0;
    for (int done = 0; done < length; done += PAYLOAD_BYTES) {
      if (from % PAGE_BYTES + filled == PIECE_BYTES) {
        file.write(from, out, filled);
        from += filled;
        filled = 0;
      }
      int count = Math.min(PAYLOAD_BYTES, length - done);
      System.arraycopy(record, done, out, filled + PAYLOAD_AT, count);
      Arrays.fill(out, filled + PAYLOAD_AT + count, filled + STAMP_AT, (byte) 0);
      format.seal(piece, filled, from + filled, sequence, length);
      filled += BLOCK_BYTES;
    }
    long end = pages(from + filled);
    int padded = (int) (end - from);
    Arrays.fill(out, filled, padded, (byte) 0);
    if (zerosUntil > end) {
      file.write(from, out, padded, Math.toIntExact(zerosUntil - end));
    } else {
      file.write(from, out, padded);
    }
  }
}
