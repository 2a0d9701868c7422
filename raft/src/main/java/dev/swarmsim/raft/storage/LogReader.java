package dev.swarmsim.raft.storage;

import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads and validates a log directory without changing it.
 *
 * <p>Replay starts at the latest segment that begins with a checkpoint; earlier segments are left
 * over from an interrupted compaction. A provisional checkpoint counts only if its snapshot exists.
 * Only the last segment may end in a broken record, and only if no valid record follows and it
 * looks like a torn write ({@link BrokenRecord}, {@link BlockReader}). Any other inconsistency is
 * corruption, including a snapshot without a segment, and segments of two logs ({@link
 * SegmentLink}).
 */
final class LogReader {
  private final Disk disk;
  private final String directory;
  private final SnapshotStore snapshots;
  private final long cacheBytes;
  private final LogImage image;
  private final List<Segment> segments = new ArrayList<>();

  /** The first log id that was read, or 0, and the segment that has it. */
  private long logId;

  private String logIdSegment = "";

  /**
   * A segment to replay.
   *
   * @param endDigest the digest that the next segment's link must have
   * @param kept its content, unless the later segments fill the cache
   */
  record Segment(
      String name,
      long firstSequence,
      long fileBytes,
      int records,
      SegmentLink link,
      long endDigest,
      boolean beginsWithCheckpoint,
      Optional<LogPosition> provisional,
      Optional<SegmentFormat.Content> kept) {
    long nextSequence() {
      return firstSequence + records;
    }

    /** Returns the content, which the last segment always has. */
    SegmentFormat.Content content() {
      return kept.orElseThrow();
    }

    private Segment withoutContent() {
      return new Segment(
          name,
          firstSequence,
          fileBytes,
          records,
          link,
          endDigest,
          beginsWithCheckpoint,
          provisional,
          Optional.empty());
    }
  }

  /** Creates a reader that keeps about {@code cacheBytes} of entries, and reads the rest twice. */
  LogReader(Disk disk, String directory, long cacheBytes) {
    this.cacheBytes = cacheBytes;
    this.image = new LogImage(disk, directory, cacheBytes);
    this.disk = disk;
    this.directory = directory;
    this.snapshots = new SnapshotStore(disk, directory);
  }

  /** Returns the replayed segments in order; empty for a new directory. */
  List<Segment> segments() {
    return segments;
  }

  /** Returns the link for a segment that follows the last record. */
  SegmentLink nextLink() {
    for (Segment segment : segments.reversed()) {
      if (segment.records() > 0) {
        return new SegmentLink(logId, segment.endDigest());
      }
    }
    return SegmentLink.UNKNOWN;
  }

  LogImage image() {
    return image;
  }

  /**
   * Reads the log.
   *
   * @param withData whether to load the data of the snapshot, which is verified either way
   * @return the snapshot that precedes the entries, if any
   * @throws CorruptLogException if data is damaged or missing in a way that no crash explains
   */
  Optional<Snapshot> read(boolean withData) {
    List<String> files = disk.list(directory);
    List<String> names = files.stream().filter(SegmentFormat::isName).toList();
    if (names.isEmpty()) {
      requireNoSnapshot(files);
    }
    collect(names);
    if (logId != 0) {
      names.subList(0, names.size() - segments.size()).forEach(this::checkLeftover);
    }
    checkSequence();
    segments.forEach(this::replay);
    return image.snapshot().equals(LogPosition.ORIGIN)
        ? Optional.empty()
        : Optional.of(snapshots.load(image.snapshot(), withData));
  }

  private void requireNoSnapshot(List<String> files) {
    for (String name : files.reversed()) {
      if (SnapshotFile.isName(name)) {
        throw CorruptLogException.wrongFiles(
            path(name), "the log of this snapshot is missing: there is no log-*.wal beside it");
      }
    }
  }

  private void collect(List<String> names) {
    long bytes = 0;
    for (String name : names.reversed()) {
      Segment segment = segment(name);
      checkSameLog(segment);
      checkEnd(segment);
      bytes += segment.fileBytes();
      segments.addFirst(
          segments.isEmpty() || bytes <= cacheBytes / 2 ? segment : segment.withoutContent());
      if (segment.beginsWithCheckpoint()
          || segment.provisional().filter(snapshots::has).isPresent()) {
        return;
      }
    }
  }

  private Segment segment(String name) {
    long first = SegmentFormat.firstSequence(name);
    byte[] bytes = disk.read(path(name));
    SegmentFormat.Content content = SegmentFormat.read(path(name), first, bytes);
    Optional<StoredRecord> head = content.records().stream().findFirst();
    SegmentLink link =
        content.blocks().isPresent() ? SegmentLink.read(path(name), bytes) : SegmentLink.UNKNOWN;
    long digest = link.digest();
    for (StoredRecord record : content.records()) {
      digest = SegmentLink.extend(digest, record.checksum());
    }
    return new Segment(
        name,
        first,
        bytes.length,
        content.records().size(),
        link,
        digest,
        head.filter(StoredRecord::isCheckpoint).isPresent(),
        head.flatMap(StoredRecord::provisional),
        Optional.of(content));
  }

  /** Checks a segment before the checkpoint, which recovery would delete. */
  private void checkLeftover(String name) {
    Segment leftover;
    try {
      leftover = segment(name);
    } catch (CorruptLogException overwritten) {
      // A crash can restore the old name of a file that was being reused.
      return;
    }
    checkSameLog(leftover);
  }

  /** Compares a segment with the later ones. */
  private void checkSameLog(Segment segment) {
    long id = segment.link().logId();
    if (logId == 0) {
      logId = id;
      logIdSegment = segment.name();
    } else if (id != 0 && id != logId) {
      throw twoLogs(segment, logIdSegment);
    }
    if (segments.isEmpty()) {
      return;
    }
    Segment next = segments.getFirst();
    long expected = next.link().digest();
    boolean overlaps = segment.nextSequence() > next.firstSequence();
    boolean adjacent = segment.nextSequence() == next.firstSequence();
    if (overlaps || (adjacent && expected != 0 && expected != segment.endDigest())) {
      throw twoLogs(segment, next.name());
    }
  }

  private CorruptLogException twoLogs(Segment segment, String other) {
    return CorruptLogException.wrongFiles(
        path(segment.name()), "this segment and " + other + " belong to two different logs");
  }

  private void checkEnd(Segment segment) {
    boolean last = segments.isEmpty();
    boolean continued = !last && segment.nextSequence() == segments.getFirst().firstSequence();
    if (continued && segment.content().blocks().isPresent()) {
      // No record is missing. The rest of the file is older, or a torn record that was dropped.
      return;
    }
    segment.content().broken().ifPresent(broken -> requireTornTail(segment, broken, last));
    if (!last && !continued) {
      requireNoUnwrittenEnd(segment);
    }
  }

  private void requireTornTail(Segment segment, SegmentFormat.Break broken, boolean last) {
    String name = segment.name();
    if (broken.validAfter().isPresent()) {
      throw new CorruptLogException(
          path(name),
          broken.offset(),
          broken.problem() + ", but a valid record follows at byte " + broken.validAfter().get());
    }
    if (!last) {
      throw new CorruptLogException(
          path(name), broken.offset(), broken.problem() + ", but later segments follow");
    }
    if (broken.damaged()) {
      String trace =
          segment.content().blocks().isPresent() ? "a part of it unwritten" : "zeros in it";
      throw new CorruptLogException(
          path(name),
          broken.offset(),
          broken.problem() + ": its checksum is wrong, and a crash would have left " + trace);
    }
  }

  /**
   * Zeros at the end are harmless if the next segment continues the records. They return if the
   * sync of a truncation failed, and the member went on after a restart.
   */
  private void requireNoUnwrittenEnd(Segment segment) {
    long whole = segment.content().validBytes();
    if (segment.fileBytes() > whole) {
      throw new CorruptLogException(
          path(segment.name()),
          whole,
          segment.content().blocks().isPresent()
              ? "record %d is not here, and the next segment is %s"
                  .formatted(segment.nextSequence(), segments.getFirst().name())
              : "only zeros follow, but later segments follow too");
    }
  }

  private void checkSequence() {
    if (segments.isEmpty()) {
      return;
    }
    Segment first = segments.getFirst();
    if (first.firstSequence() != 1
        && !first.beginsWithCheckpoint()
        && first.provisional().isEmpty()) {
      throw new CorruptLogException(
          path(first.name()),
          0,
          "the log begins with record "
              + first.firstSequence()
              + " and that is no checkpoint: an earlier segment or the checkpoint is lost");
    }
    long expected = first.firstSequence();
    for (Segment segment : segments) {
      if (segment.firstSequence() != expected) {
        throw new CorruptLogException(
            path(SegmentFormat.name(expected)),
            0,
            "the segment with record " + expected + " is missing before " + segment.name());
      }
      expected = segment.nextSequence();
    }
  }

  private void replay(Segment segment) {
    SegmentFormat.Content content =
        segment.kept().orElseGet(() -> segment(segment.name()).content());
    if (content.records().size() != segment.records()) {
      throw new CorruptLogException(
          path(segment.name()), content.validBytes(), "the segment changed between two reads");
    }
    for (StoredRecord stored : content.records()) {
      try {
        // Only the first record can depend on a snapshot; a later provisional one repeats the log.
        boolean first = stored.sequence() == segments.getFirst().firstSequence();
        RecordBody body = first ? stored.body().confirmed() : stored.body();
        image.apply(body);
        if (image.stored().isPresent()) {
          image
              .stored()
              .get()
              .add(
                  segment.firstSequence(),
                  stored.sequence(),
                  stored.offset(),
                  stored.end(),
                  body.entries());
          image.evict();
        }
      } catch (IllegalArgumentException e) {
        throw new CorruptLogException(
            path(segment.name()),
            stored.offset(),
            "record " + stored.sequence() + " does not fit: " + e.getMessage());
      }
    }
  }

  private String path(String name) {
    return directory + "/" + name;
  }
}
