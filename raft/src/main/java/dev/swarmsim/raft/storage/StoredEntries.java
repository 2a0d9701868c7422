package dev.swarmsim.raft.storage;

import dev.swarmsim.raft.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds and reads the entries in a log's segments. The thread that writes the log tells it where
 * they are, and any other thread may read.
 *
 * <p>It keeps one position for each span of up to 256 KiB, and not for each entry or record. A
 * record that overlaps the log begins a new span, which hides the rest of those before it.
 */
public final class StoredEntries {
  private static final int SPAN_BYTES = 256 << 10;

  /**
   * Adjacent records with consecutive entries.
   *
   * @param segment the first sequence of their segment
   * @param sequence that of the first record
   * @param lastIndex the last entry that no later record has replaced
   */
  private record Span(long segment, long sequence, long offset, long end, long lastIndex) {
    Span until(long newEnd, long newLastIndex) {
      return new Span(segment, sequence, offset, newEnd, newLastIndex);
    }
  }

  private final Disk disk;
  private final String directory;

  /** By first index. */
  private final NavigableMap<Long, Span> spans = new TreeMap<>();

  private long snapshotIndex;
  private long lastIndex;

  StoredEntries(Disk disk, String directory) {
    this.disk = disk;
    this.directory = directory;
  }

  /** Notes a record that was written or recovered, from its offset to its end. */
  synchronized void add(long segment, long sequence, long offset, long end, List<Entry> entries) {
    if (entries.isEmpty()) {
      return;
    }
    long first = entries.getFirst().index();
    long last = entries.getLast().index();
    boolean continues = first == lastIndex + 1;
    lastIndex = last;
    spans.tailMap(first, true).clear();
    Map.Entry<Long, Span> newest = spans.lastEntry();
    if (newest != null) {
      Span span = newest.getValue();
      if (!continues) {
        spans.put(newest.getKey(), span.until(span.end(), Math.min(span.lastIndex(), first - 1)));
      } else if (span.segment() == segment && end - span.offset() <= SPAN_BYTES) {
        spans.put(newest.getKey(), span.until(end, last));
        return;
      }
    }
    spans.put(first, new Span(segment, sequence, offset, end, last));
  }

  /** Forgets the entries that a snapshot covers. Call it before their segments are deleted. */
  synchronized void dropThrough(long index) {
    snapshotIndex = index;
    while (!spans.isEmpty() && spans.firstEntry().getValue().lastIndex() <= index) {
      spans.pollFirstEntry();
    }
  }

  /**
   * Reads committed entries that are durable, and verifies their checksums.
   *
   * @param enoughBytes reading ends with the span in which this many bytes are reached
   * @return entries from {@code from} on, at most up to {@code through}; none if a snapshot has
   *     replaced the first
   * @throws CorruptLogException if a record is damaged
   * @throws DiskException if the disk fails
   */
  public List<Entry> read(long from, long through, long enoughBytes) {
    var entries = new ArrayList<Entry>();
    long bytes = 0;
    while (from + entries.size() <= through && bytes < enoughBytes) {
      long next = from + entries.size();
      Optional<Span> span = locate(next);
      if (span.isEmpty()) {
        break;
      }
      try {
        entries.addAll(load(span.get(), next, Math.min(through, span.get().lastIndex())));
        bytes += span.get().end() - span.get().offset();
      } catch (DiskException | CorruptLogException e) {
        // A checkpoint may have moved or replaced the entry meanwhile, and its segment may be
        // deleted or overwritten.
        if (locate(next).filter(now -> now.segment() == span.get().segment()).isPresent()) {
          throw e;
        }
      }
    }
    return entries;
  }

  private synchronized Optional<Span> locate(long index) {
    if (index <= snapshotIndex) {
      return Optional.empty();
    }
    Map.Entry<Long, Span> found = spans.floorEntry(index);
    if (found == null || found.getValue().lastIndex() < index) {
      throw new IllegalStateException("entry " + index + " is not in the log's segments");
    }
    return Optional.of(found.getValue());
  }

  private List<Entry> load(Span span, long from, long through) {
    String path = directory + "/" + SegmentFormat.name(span.segment());
    byte[] bytes = new byte[Math.toIntExact(span.end() - span.offset())];
    byte[] header = new byte[BlockFormat.HEADER_BYTES];
    try (DiskReader file = disk.openForReading(path)) {
      if (file.length() < span.end()) {
        throw new CorruptLogException(path, file.length(), "the segment has lost its end");
      }
      file.read(0, header, header.length);
      file.read(span.offset(), bytes, bytes.length);
    }
    Optional<BlockFormat> blocks = BlockFormat.of(path, span.segment(), header);
    List<StoredRecord> records =
        blocks.isPresent()
            ? new BlockReader(path, blocks.get(), bytes, span.offset()).part(span.sequence())
            : SegmentFormat.readPart(path, span.segment(), span.sequence(), span.offset(), bytes);
    return records.stream()
        .flatMap(record -> record.body().entries().stream())
        .filter(entry -> entry.index() >= from && entry.index() <= through)
        .toList();
  }
}
