package dev.swarmsim.raft.storage;

import dev.swarmsim.raft.codec.FieldWriter;
import java.util.Optional;

/**
 * Appends records to the newest segment.
 *
 * <p>At most one record is unsynced at any time. A power failure therefore never leaves a valid
 * record after a broken one, which distinguishes torn writes from corruption.
 *
 * <p>A write that extends the file also preallocates zeros, doubling its size by up to 1 MiB, so
 * that most syncs need no length update. The zeros are truncated when the segment is full.
 */
final class SegmentWriter {
  private static final int PAGE_BYTES = 4096;
  private static final int FIRST_RESERVE_DIVISOR = 1024;
  private static final long MAX_RESERVE_BYTES = 1 << 20;

  /**
   * For such records, writing zeros first costs more than the syncs of the length that it saves.
   */
  private static final int LARGE_RECORD_BYTES = 128 << 10;

  /** Holds the 4 MiB that a leader has in flight, with room to grow. */
  private static final int KEPT_BUFFER_BYTES = 16 << 20;

  private final Disk disk;
  private final String directory;
  private final long segmentBytes;
  private final Optional<StoredEntries> stored;
  private DiskFile file;
  private long firstSequence;
  private long nextSequence;
  private long offset;
  private long fileBytes;
  private boolean unsynced;
  private FieldWriter buffer = new FieldWriter(0);

  SegmentWriter(Disk disk, String directory, long segmentBytes, Optional<StoredEntries> stored) {
    this.stored = stored;
    this.disk = disk;
    this.directory = directory;
    this.segmentBytes = segmentBytes;
  }

  /** Creates a segment whose first record will have the given sequence. */
  void begin(long sequence) {
    firstSequence = sequence;
    nextSequence = sequence;
    file = disk.open(directory + "/" + name());
    writeHeader();
  }

  /** Reopens a recovered segment and truncates a torn tail. Everything is durable on return. */
  void resume(LogReader.Segment last) {
    firstSequence = last.firstSequence();
    nextSequence = last.nextSequence();
    offset = last.content().validBytes();
    fileBytes = last.fileBytes();
    file = disk.open(directory + "/" + name());
    if (last.content().records().isEmpty()) {
      writeHeader();
      return;
    }
    if (last.content().broken().isPresent()) {
      cutTail();
    }
    writeAgain(last.content().records().getLast());
    disk.syncDirectory(directory);
  }

  /**
   * Rewrites and syncs the last record. The member treats recovered data as durable, but this
   * record may be only in the page cache, and after a failed sync another sync alone would not
   * write it.
   */
  private void writeAgain(StoredRecord record) {
    file.write(record.offset(), record.encoded());
    file.sync();
  }

  /** Returns the name of the segment. */
  String name() {
    return SegmentFormat.name(firstSequence);
  }

  /** Returns whether the next record needs a new segment. */
  boolean full() {
    return offset >= segmentBytes;
  }

  /** Writes a record at the end. The one before it must be durable. */
  void append(RecordBody body) {
    encode(body);
    long end = offset + buffer.size();
    long newFileBytes = end > fileBytes ? reservedFor(end) : fileBytes;
    unsynced = true;
    if (end > fileBytes) {
      file.write(offset, buffer.array(), buffer.size(), Math.toIntExact(newFileBytes - end));
    } else {
      file.write(offset, buffer.array(), buffer.size());
    }
    if (buffer.array().length > KEPT_BUFFER_BYTES) {
      buffer = new FieldWriter(0);
    }
    if (stored.isPresent()) {
      stored.get().add(firstSequence, nextSequence, offset, end, body.entries());
    }
    fileBytes = newFileBytes;
    offset = end;
    nextSequence++;
  }

  /** Makes the last record durable. */
  void sync() {
    if (unsynced) {
      file.sync();
      unsynced = false;
    }
  }

  /** Syncs and closes this segment and starts a new one, unless this one is empty. */
  void roll() {
    if (nextSequence == firstSequence) {
      return;
    }
    cutTail();
    // Only the last segment may be torn: the one before it must be whole first.
    file.sync();
    unsynced = false;
    file.close();
    begin(nextSequence);
  }

  /** Truncates the file after the last record. */
  void cutTail() {
    if (fileBytes > offset) {
      file.truncate(offset);
      fileBytes = offset;
    }
  }

  /** Closes the file; never fails. */
  void close() {
    file.close();
  }

  private void writeHeader() {
    file.truncate(0);
    file.write(0, SegmentFormat.header(firstSequence));
    file.sync();
    disk.syncDirectory(directory);
    offset = SegmentFormat.HEADER_BYTES;
    fileBytes = offset;
    unsynced = false;
  }

  private long reservedFor(long end) {
    // Simulated disks keep their file lengths, on which the traces of their crashes depend.
    if (buffer.size() >= LARGE_RECORD_BYTES && disk instanceof FileDisk) {
      return end;
    }
    long least = Math.max(PAGE_BYTES, segmentBytes / FIRST_RESERVE_DIVISOR);
    long ahead = Math.min(MAX_RESERVE_BYTES, Math.max(least, end));
    return Math.max(end, Math.min(pages(end + ahead), pages(segmentBytes)));
  }

  private static long pages(long bytes) {
    return Math.ceilDiv(bytes, PAGE_BYTES) * PAGE_BYTES;
  }

  private void encode(RecordBody body) {
    int header = SegmentFormat.RECORD_HEADER_BYTES;
    buffer.clear();
    buffer.zeros(header);
    body.write(buffer);
    SegmentFormat.putRecordHeader(
        buffer.array(), buffer.size() - header, firstSequence, offset, nextSequence);
  }
}
