package dev.swarmsim.raft.storage;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * Link from a segment to the records before it, which detects segments of two logs. It follows the
 * header of {@link BlockFormat}. Zero means unknown, as in SWL1 and in the segments of 0.4.0.
 *
 * <pre>
 * log id (8)   digest (8)   CRC-32C of both (4)
 * </pre>
 *
 * @param logId the digest in the log's first link; relates segments that are not adjacent
 * @param digest that of the previous segment's link, extended by each record of that segment
 */
record SegmentLink(long logId, long digest) {
  static final SegmentLink UNKNOWN = new SegmentLink(0, 0);
  static final int BYTES = 20;

  private static final long ODD_MULTIPLIER = 0x9E3779B97F4A7C15L;

  /**
   * Reads the link of a segment in {@link BlockFormat}.
   *
   * @throws CorruptLogException if it is damaged
   */
  static SegmentLink read(String path, byte[] segment) {
    int at = BlockFormat.HEADER_BYTES;
    byte[] stored = Arrays.copyOfRange(segment, at, at + BYTES);
    var in = ByteBuffer.wrap(stored);
    var link = new SegmentLink(in.getLong(), in.getLong());
    if (!Arrays.equals(stored, link.encoded())) {
      throw new CorruptLogException(path, at, "the link to the previous segment is damaged");
    }
    return link;
  }

  /** Returns the digest after one more record. Different digests stay different. */
  static long extend(long digest, int recordChecksum) {
    return (Long.rotateLeft(digest, Integer.SIZE) + recordChecksum) * ODD_MULTIPLIER;
  }

  byte[] encoded() {
    var out = ByteBuffer.allocate(BYTES).putLong(logId).putLong(digest);
    var crc = new CRC32C();
    crc.update(out.array(), 0, out.position());
    return out.putInt(equals(UNKNOWN) ? 0 : (int) crc.getValue()).array();
  }
}
