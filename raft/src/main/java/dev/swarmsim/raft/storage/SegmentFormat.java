package dev.swarmsim.raft.storage;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * Format SWL1 of a segment, big-endian. {@link BlockFormat} holds the same records in blocks.
 *
 * <pre>
 * header   magic "SWL1" (4)   CRC-32C (4)   sequence of the first record (8)
 * record   length of the body (4)   CRC-32C (4)   sequence (8)   body: a WireRecord
 * </pre>
 *
 * <p>In the newest segment, preallocated zeros may follow the last record.
 *
 * <p>A record's checksum covers the segment's first sequence and the record's offset, length,
 * sequence and body. It therefore detects misplaced records as well as changed ones.
 */
final class SegmentFormat {
  static final int HEADER_BYTES = 16;
  static final int RECORD_HEADER_BYTES = 16;
  private static final int MAGIC = 0x53574C31;
  private static final String PREFIX = "log-";
  private static final String SUFFIX = ".wal";
  private static final Pattern NAME = Pattern.compile("log-0[0-9]{19}\\.wal");

  /**
   * Limit on the search for valid records after a break, in passes over the segment. A payload that
   * contains a copy of another segment costs one pass; only crafted data costs more than a few.
   */
  private static final long LOOKALIKES = 16;

  private SegmentFormat() {}

  /**
   * The first invalid data in a segment.
   *
   * @param validAfter offset of a later valid record, if any
   * @param damaged whether a torn write is ruled out
   */
  record Break(long offset, String problem, Optional<Long> validAfter, boolean damaged) {}

  /**
   * The records of a segment, up to its end or the first break.
   *
   * @param validBytes end of the last intact record
   * @param usedBytes length without the unwritten space at the end
   * @param blocks empty for the format SWL1
   */
  record Content(
      List<StoredRecord> records,
      long validBytes,
      long usedBytes,
      Optional<Break> broken,
      Optional<BlockFormat> blocks) {
    Content(List<StoredRecord> records, long validBytes, long usedBytes, Optional<Break> broken) {
      this(records, validBytes, usedBytes, broken, Optional.empty());
    }
  }

  static String name(long firstSequence) {
    return PREFIX + padded(firstSequence) + SUFFIX;
  }

  /** Returns a number with 20 digits, so that names sort by it. */
  static String padded(long number) {
    String digits = Long.toString(number);
    return "0".repeat(20 - digits.length()) + digits;
  }

  static boolean isName(String name) {
    return NAME.matcher(name).matches();
  }

  static long firstSequence(String name) {
    return Long.parseLong(name.substring(PREFIX.length(), name.length() - SUFFIX.length()));
  }

  static byte[] header(long firstSequence) {
    return ByteBuffer.allocate(HEADER_BYTES)
        .putInt(MAGIC)
        .putInt(headerChecksum(firstSequence))
        .putLong(firstSequence)
        .array();
  }

  /**
   * Writes a record's header in front of its body, and returns its checksum.
   *
   * @param record begins with room for the header, followed by the body
   */
  static int putRecordHeader(
      byte[] record, int bodyBytes, long firstSequence, long offset, long sequence) {
    int checksum =
        checksum(firstSequence, offset, sequence, record, RECORD_HEADER_BYTES, bodyBytes);
    putInt(record, 0, bodyBytes);
    putInt(record, 4, checksum);
    putLong(record, 8, sequence);
    return checksum;
  }

  /** Returns the sequence in the header of a record. */
  static long sequenceOf(byte[] bytes, int at) {
    return ByteBuffer.wrap(bytes).getLong(at + 8);
  }

  /** Returns whether the bytes are exactly one intact record, written to this place. */
  static boolean isRecord(byte[] record, long firstSequence, long sequence, long offset) {
    var in = ByteBuffer.wrap(record);
    int length = record.length - RECORD_HEADER_BYTES;
    return in.getInt(0) == length
        && in.getLong(8) == sequence
        && in.getInt(4)
            == checksum(firstSequence, offset, sequence, record, RECORD_HEADER_BYTES, length);
  }

  /**
   * Reads a segment of either format.
   *
   * @throws CorruptLogException if a record has a valid checksum but cannot be parsed, or data
   *     follows a broken header
   */
  static Content read(String path, long firstSequence, byte[] bytes) {
    Optional<BlockFormat> blocks = BlockFormat.of(path, firstSequence, bytes);
    if (blocks.isPresent()) {
      return new BlockReader(path, blocks.get(), bytes, 0).content();
    }
    int used = usedBytes(bytes);
    var segment = ByteBuffer.wrap(bytes);
    if (!headerHolds(segment, firstSequence)) {
      return withoutHeader(path, used);
    }
    var records = new ArrayList<StoredRecord>();
    int offset = HEADER_BYTES;
    long sequence = firstSequence;
    while (offset < used) {
      if (!recordHolds(segment, firstSequence, sequence, offset)) {
        var broken = breakAt(path, segment, firstSequence, sequence, offset);
        return new Content(records, offset, used, Optional.of(broken));
      }
      int start = offset + RECORD_HEADER_BYTES;
      int length = segment.getInt(offset);
      records.add(new StoredRecord(path, offset, start + length, bytes, offset));
      offset = start + length;
      sequence++;
    }
    return new Content(records, offset, Math.max(offset, used), Optional.empty());
  }

  /**
   * Reads adjacent records that were intact when they were written or recovered.
   *
   * @param offset the position of the bytes in their segment
   * @throws CorruptLogException if one is damaged
   */
  static List<StoredRecord> readPart(
      String path, long firstSequence, long sequence, long offset, byte[] bytes) {
    var part = ByteBuffer.wrap(bytes);
    var records = new ArrayList<StoredRecord>();
    int at = 0;
    while (at < bytes.length) {
      long expected = sequence + records.size();
      int start = at + RECORD_HEADER_BYTES;
      int length = start < bytes.length ? part.getInt(at) : 0;
      if (length <= 0
          || length > bytes.length - start
          || part.getLong(at + 8) != expected
          || part.getInt(at + 4)
              != checksum(firstSequence, offset + at, expected, bytes, start, length)) {
        throw new CorruptLogException(path, offset + at, "record " + expected + " is damaged");
      }
      records.add(new StoredRecord(path, offset + at, offset + start + length, bytes, at));
      at = start + length;
    }
    return records;
  }

  /**
   * Handles an invalid header. It is synced before any record, so it is torn only if none follows.
   */
  private static Content withoutHeader(String path, int used) {
    if (used > HEADER_BYTES) {
      throw new CorruptLogException(
          path,
          0,
          "the header is not that of this segment, and "
              + (used - HEADER_BYTES)
              + " bytes follow it");
    }
    return new Content(
        List.of(),
        0,
        used,
        Optional.of(new Break(0, "the header is incomplete", Optional.empty(), false)));
  }

  /** Returns the length of the segment without trailing zeros. */
  private static int usedBytes(byte[] bytes) {
    int used = bytes.length;
    var words = ByteBuffer.wrap(bytes);
    while (used >= Long.BYTES && words.getLong(used - Long.BYTES) == 0) {
      used -= Long.BYTES;
    }
    while (used > 0 && bytes[used - 1] == 0) {
      used--;
    }
    return used;
  }

  private static Break breakAt(
      String path, ByteBuffer segment, long firstSequence, long sequence, int offset) {
    String problem = "record " + sequence + " is incomplete or its checksum is wrong";
    long budget = LOOKALIKES * segment.limit();
    for (int at = offset + 1; at <= segment.limit() - RECORD_HEADER_BYTES; at++) {
      // Cheap test first: random bytes almost never look like a slightly higher sequence.
      long found = segment.getLong(at + 8);
      if (found <= sequence || found - sequence > segment.limit()) {
        continue;
      }
      if (recordHolds(segment, firstSequence, found, at)) {
        return new Break(offset, problem, Optional.of((long) at), true);
      }
      int length = segment.getInt(at);
      budget -= length > 0 && length <= segment.limit() - at ? length : 0;
      if (budget < 0) {
        throw new CorruptLogException(
            path, offset, problem + ", and too much behind it looks like a record and is none");
      }
    }
    return new BrokenRecord(segment, firstSequence, sequence, offset).damaged()
        ? new Break(offset, "record " + sequence + " is damaged", Optional.empty(), true)
        : new Break(offset, problem, Optional.empty(), false);
  }

  private static boolean headerHolds(ByteBuffer segment, long firstSequence) {
    return segment.limit() >= HEADER_BYTES
        && segment.getInt(0) == MAGIC
        && segment.getInt(4) == headerChecksum(firstSequence)
        && segment.getLong(8) == firstSequence;
  }

  private static boolean recordHolds(
      ByteBuffer segment, long firstSequence, long sequence, int offset) {
    if (segment.limit() - offset < RECORD_HEADER_BYTES) {
      return false;
    }
    int length = segment.getInt(offset);
    return length > 0
        && length <= segment.limit() - offset - RECORD_HEADER_BYTES
        && segment.getLong(offset + 8) == sequence
        && segment.getInt(offset + 4) == checksum(segment, firstSequence, sequence, offset, length);
  }

  private static int headerChecksum(long firstSequence) {
    var crc = new CRC32C();
    crc.update(ByteBuffer.allocate(12).putInt(MAGIC).putLong(firstSequence).flip());
    return (int) crc.getValue();
  }

  /** Computes the checksum of the record at an offset, whose body has this length. */
  static int checksum(
      ByteBuffer segment, long firstSequence, long sequence, int offset, int length) {
    int from = segment.arrayOffset() + offset + RECORD_HEADER_BYTES;
    return checksum(firstSequence, offset, sequence, segment.array(), from, length);
  }

  private static int checksum(
      long firstSequence, long offset, long sequence, byte[] body, int from, int length) {
    byte[] place = new byte[28];
    putLong(place, 0, firstSequence);
    putLong(place, 8, offset);
    putInt(place, 16, length);
    putLong(place, 20, sequence);
    var crc = new CRC32C();
    crc.update(place, 0, place.length);
    crc.update(body, from, length);
    return (int) crc.getValue();
  }

  // For every record: a ByteBuffer costs as much as the checksum of a small one.
  private static void putLong(byte[] bytes, int at, long value) {
    putInt(bytes, at, (int) (value >>> Integer.SIZE));
    putInt(bytes, at + Integer.BYTES, (int) value);
  }

  private static void putInt(byte[] bytes, int at, int value) {
    bytes[at] = (byte) (value >>> 24);
    bytes[at + 1] = (byte) (value >>> 16);
    bytes[at + 2] = (byte) (value >>> 8);
    bytes[at + 3] = (byte) value;
  }
}
