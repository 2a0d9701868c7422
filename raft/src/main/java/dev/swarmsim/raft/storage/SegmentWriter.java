package dev.swarmsim.raft.storage;

import static dev.swarmsim.raft.storage.BlockWriter.PAGE_BYTES;
import static dev.swarmsim.raft.storage.BlockWriter.pages;

import dev.swarmsim.raft.codec.FieldWriter;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Appends records to the newest segment.
 *
 * <p>At most one record is unsynced at any time. A power failure therefore never leaves a valid
 * record after a broken one, which distinguishes torn writes from corruption.
 *
 * <p>A write that extends the file also preallocates zeros, doubling its size by up to 1 MiB, so
 * that most syncs need no length update. The zeros are truncated when the segment is full.
 *
 * <p>A writer that reuses segments writes {@link BlockFormat} to the files of {@link
 * SpareSegments}, and keeps their length.
 */
final class SegmentWriter {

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
  private final SpareSegments spares;
  private final boolean reuses;

  /** Null until a segment has blocks. */
  private BlockWriter blockWriter;

  /** Empty if the segment has the format SWL1. */
  private Optional<BlockFormat> blocks = Optional.empty();

  /** Null while a segment with blocks has no record. */
  private DiskFile file;

  // The parts of the next segment's link.
  private long logId;
  private long digest;

  private long firstSequence;
  private long nextSequence;
  private long offset;
  private long fileBytes;
  private boolean unsynced;
  private FieldWriter buffer = new FieldWriter(0);

  SegmentWriter(
      Disk disk,
      String directory,
      long segmentBytes,
      boolean reuses,
      Optional<StoredEntries> stored) {
    this.reuses = reuses;
    this.spares = new SpareSegments(disk, directory);
    this.stored = stored;
    this.disk = disk;
    this.directory = directory;
    this.segmentBytes = segmentBytes;
  }

  /**
   * Begins a new log. Its first segment is durable on return, so no crash leaves a snapshot without
   * a segment. A segment with blocks cannot be empty, so it replaces an empty one of SWL1.
   */
  void create() {
    firstSequence = 1;
    if (reuses) {
      file = disk.open(path());
      writeHeader();
      file.close();
    }
    begin(firstSequence);
  }

  /**
   * Begins a segment whose first record will have the given sequence. One with blocks gets its file
   * with that record, which saves a sync.
   */
  private void begin(long sequence) {
    firstSequence = sequence;
    nextSequence = sequence;
    blocks = Optional.empty();
    if (reuses) {
      file = null;
      offset = BlockFormat.BLOCK_BYTES;
      fileBytes = 0;
    } else {
      file = disk.open(path());
      writeHeader();
    }
  }

  /**
   * Reopens a recovered segment and truncates a torn tail. Everything is durable on return.
   *
   * <p>A segment with blocks is not continued. A crash could undo the truncation, and mix the
   * blocks of the torn record with those of its successor, which has the same sequence.
   */
  void resume(LogReader.Segment last, SegmentLink next) {
    logId = next.logId();
    digest = next.digest();
    firstSequence = last.firstSequence();
    nextSequence = last.nextSequence();
    offset = last.content().validBytes();
    fileBytes = last.fileBytes();
    if (last.records() == 0) {
      begin(firstSequence);
      if (reuses) {
        // No header was synced, and the recovered state may depend on the name of a snapshot.
        disk.syncDirectory(directory);
      }
      return;
    }
    blocks = last.content().blocks();
    boolean continues = !reuses && blocks.isEmpty();
    file = disk.open(path());
    if (last.content().broken().isPresent() || !continues) {
      cutTail();
    }
    writeAgain(last.content().records().getLast());
    disk.syncDirectory(directory);
    if (!continues) {
      roll();
    }
  }

  /**
   * Rewrites and syncs the last record. The member treats recovered data as durable, but this
   * record may be only in the page cache, and after a failed sync another sync alone would not
   * write it.
   */
  private void writeAgain(StoredRecord record) {
    byte[] encoded = record.encoded();
    if (blocks.isPresent()) {
      writeBlocks(record.offset(), encoded, encoded.length, 0);
    } else {
      file.write(record.offset(), encoded);
    }
    file.sync();
  }

  /** Returns the name of the segment. */
  String name() {
    return SegmentFormat.name(firstSequence);
  }

  private String path() {
    return directory + "/" + name();
  }

  SpareSegments spares() {
    return spares;
  }

  boolean reuses() {
    return reuses;
  }

  /** Returns whether the next record needs a new segment. */
  boolean full() {
    return offset >= segmentBytes;
  }

  /** Writes a record at the end. The one before it must be durable. */
  void append(RecordBody body) {
    int checksum = encode(body);
    boolean unnamed = file == null;
    if (unnamed) {
      openSpare();
    }
    long end =
        offset + (blocks.isPresent() ? BlockFormat.storedBytes(buffer.size()) : buffer.size());
    long newFileBytes = end > fileBytes ? reservedFor(end) : fileBytes;
    unsynced = true;
    if (blocks.isPresent()) {
      newFileBytes = pages(newFileBytes);
      writeBlocks(offset, buffer.array(), buffer.size(), end > fileBytes ? newFileBytes : 0);
    } else if (end > fileBytes) {
      file.write(offset, buffer.array(), buffer.size(), Math.toIntExact(newFileBytes - end));
    } else {
      file.write(offset, buffer.array(), buffer.size());
    }
    if (unnamed) {
      nameSpare();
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
    digest = SegmentLink.extend(digest, checksum);
  }

  private void openSpare() {
    BlockFormat format = spares.take(firstSequence);
    String path = spares.path(format.fileId());
    blocks = Optional.of(format);
    file = disk.open(path);
    if (logId == 0) {
      logId = digest;
    }
    byte[] link = new SegmentLink(logId, digest).encoded();
    file.write(0, ByteBuffer.allocate(PAGE_BYTES).put(format.header()).put(link).array());
    fileBytes = disk.length(path);
  }

  /** Not later, because other threads may read the first record as soon as it is written. */
  private void nameSpare() {
    sync();
    file.close();
    spares.name(blocks.orElseThrow());
    file = disk.open(path());
  }

  private void writeBlocks(long at, byte[] record, int length, long zerosUntil) {
    if (blockWriter == null) {
      blockWriter = new BlockWriter();
    }
    blockWriter.write(file, blocks.orElseThrow(), at, record, length, zerosUntil);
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
    if (blocks.isEmpty()) {
      cutTail();
      unsynced = true;
    }
    // Only the last segment may be torn: the one before it must be whole first.
    sync();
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
    if (file != null) {
      file.close();
    }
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
    if (buffer.size() >= LARGE_RECORD_BYTES) {
      return end;
    }
    long least = Math.max(PAGE_BYTES, segmentBytes / FIRST_RESERVE_DIVISOR);
    long ahead = Math.min(MAX_RESERVE_BYTES, Math.max(least, end));
    return Math.max(end, Math.min(pages(end + ahead), pages(segmentBytes)));
  }

  /** Encodes the next record into the buffer, and returns its checksum. */
  private int encode(RecordBody body) {
    int header = SegmentFormat.RECORD_HEADER_BYTES;
    buffer.clear();
    buffer.zeros(header);
    body.write(buffer);
    return SegmentFormat.putRecordHeader(
        buffer.array(), buffer.size() - header, firstSequence, offset, nextSequence);
  }
}
