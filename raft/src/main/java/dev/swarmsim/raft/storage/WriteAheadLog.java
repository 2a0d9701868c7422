package dev.swarmsim.raft.storage;

import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The durable log of one member.
 *
 * <p>{@link #write} adds to an in-memory batch. {@link #flush} writes the batch as a single record
 * that holds term, vote and entries. {@link #sync} makes all writes durable. The caller controls
 * group commit: write, write, sync. A truncation is a record whose entries overlap the log; on
 * replay the later record wins.
 *
 * <p>A record is written only after the previous one is durable. A crash can therefore tear only
 * the last record, which recovery discards as a whole.
 *
 * <p>A snapshot is a separate file that is durable before a record refers to it. That record is a
 * checkpoint: it starts a new segment and holds term, vote, the snapshot's position and all later
 * entries. Older segments and snapshots are deleted only once it is durable.
 *
 * <p>A host that writes snapshots in the background uses {@link #openWithCache}. Many entries may
 * arrive meanwhile, and a checkpoint would write them again. The host therefore calls {@link
 * #prepareCheckpoint} when a snapshot begins. That provisional checkpoint takes effect when the
 * snapshot's file appears, and is an ordinary record otherwise.
 *
 * <p>A log from {@link #openReusingSegments} overwrites the files of older segments, in the format
 * of {@link BlockFormat}. Any log reads both formats.
 *
 * <p>After a {@link DiskException} the state of the disk is unknown, so the log rejects further
 * writes and the member must stop and recover. A failed write or sync is never retried.
 *
 * <p>Limits of recovery: damage to the last record that looks like a torn write is truncated as one
 * ({@link BrokenRecord}, {@link BlockReader}), and deletion of the newest segment is not detected
 * if an older one remains. Only segments with a {@link SegmentLink} identify their log.
 *
 * <p>Not thread-safe. Keeps the entries after the snapshot in memory, unless it is opened with
 * {@link #openWithCache}.
 */
public final class WriteAheadLog implements AutoCloseable {
  /** A cache for tools, which open a log of any size and need only its end. */
  public static final long TOOL_CACHE_BYTES = 4L << 20;

  private final Disk disk;
  private final String directory;
  private final LogImage image;
  private final SegmentWriter segments;
  private final Batch batch = new Batch();
  private Optional<String> undurableCheckpoint = Optional.empty();
  private Optional<Provisional> provisional = Optional.empty();
  private Throwable failure;

  /** Whether the log writes, loads and deletes the data of snapshots. */
  private final boolean ownsSnapshots;

  /** A provisional checkpoint, and the segment that it begins. */
  private record Provisional(LogPosition last, String segment) {}

  /**
   * Options of a log.
   *
   * @param segmentBytes size at which a new segment is started, at least 1
   */
  public record Options(long segmentBytes) {
    /** Segments of 4 MiB. */
    public static final Options DEFAULT = new Options(4L << 20);

    public Options {
      if (segmentBytes < 1) {
        throw new IllegalArgumentException("segmentBytes must be at least 1, not " + segmentBytes);
      }
    }
  }

  /**
   * Result of opening a log.
   *
   * @param log the log, ready for writes
   * @param state the recovered state
   * @param recovery summary of the recovery
   */
  public record Opened(WriteAheadLog log, DurableState state, Recovery recovery) {}

  private WriteAheadLog(
      Disk disk,
      String directory,
      Options options,
      LogImage image,
      boolean ownsSnapshots,
      boolean reuses) {
    this.ownsSnapshots = ownsSnapshots;
    this.disk = disk;
    this.directory = directory;
    this.image = image;
    this.segments =
        new SegmentWriter(disk, directory, options.segmentBytes(), reuses, image.stored());
  }

  /** Returns whether a directory has a segment, as it does once a log was opened there. */
  public static boolean exists(Disk disk, String directory) {
    return disk.list(directory).stream().anyMatch(SegmentFormat::isName);
  }

  /**
   * Opens and recovers the log in a directory, creating it if missing. Truncates a torn tail; the
   * recovered state is durable on return.
   *
   * @throws CorruptLogException if the log has damage that no crash explains
   * @throws DiskException if the disk fails
   */
  public static Opened open(Disk disk, String directory, Options options) {
    return open(disk, directory, options, true, Long.MAX_VALUE, false);
  }

  /**
   * Like {@link #open}, for a host that keeps the data of snapshots in a {@link SnapshotStore}. The
   * recovered snapshot has empty data. A snapshot must be in the store before it is written here,
   * and the host deletes older ones once that write is durable.
   *
   * <p>The log keeps only about {@code cacheBytes} of committed entries in memory. The recovered
   * state lacks the older ones: {@link #landmarks} outlines them, and {@link #stored} reads them.
   */
  public static Opened openWithCache(
      Disk disk, String directory, Options options, long cacheBytes) {
    return open(disk, directory, options, false, Math.min(cacheBytes, Long.MAX_VALUE - 1), false);
  }

  /**
   * Like {@link #openWithCache}, but overwrites the files of segments that are no longer needed.
   * Releases before 0.4.0 cannot read what it writes.
   */
  public static Opened openReusingSegments(
      Disk disk, String directory, Options options, long cacheBytes) {
    return open(disk, directory, options, false, Math.min(cacheBytes, Long.MAX_VALUE - 1), true);
  }

  /**
   * Returns the {@link dev.swarmsim.raft.LogOutline#landmarks} of the entries that are not in
   * memory.
   */
  public List<Entry> landmarks() {
    return image.landmarks();
  }

  /** Returns the reader of a log that was opened with a cache. Any thread may use it. */
  public StoredEntries stored() {
    return image.stored().orElseThrow();
  }

  static Opened open(
      Disk disk,
      String directory,
      Options options,
      boolean ownsSnapshots,
      long cacheBytes,
      boolean reuses) {
    disk.createDirectory(directory);
    var reader = new LogReader(disk, directory, cacheBytes);
    var snapshot = reader.read(ownsSnapshots);
    var log = new WriteAheadLog(disk, directory, options, reader.image(), ownsSnapshots, reuses);
    var removed = new ArrayList<>(log.segments.spares().deleteAll());
    if (reader.segments().isEmpty()) {
      log.segments.create();
      return new Opened(log, DurableState.EMPTY, new Recovery(0, 0, 0, Optional.empty(), removed));
    }
    LogReader.Segment last = reader.segments().getLast();
    log.segments.resume(last, reader.nextLink());
    removed.addAll(log.removeUnneeded(reader.segments().getFirst().name(), true));
    long cutBytes = last.content().usedBytes() - last.content().validBytes();
    long records = reader.segments().stream().mapToLong(LogReader.Segment::records).sum();
    var recovery =
        new Recovery(
            reader.segments().size(),
            records,
            cutBytes,
            cutBytes > 0 ? Optional.of(last.name()) : Optional.empty(),
            removed);
    return new Opened(log, reader.image().state(snapshot), recovery);
  }

  /**
   * Buffers a write without making it durable. (A write with a snapshot syncs earlier records; do
   * not rely on that.)
   *
   * @throws IllegalArgumentException if the write does not continue the log; nothing is written
   * @throws DiskException if the disk fails; the log is then unusable
   * @throws IllegalStateException if the log has failed or is closed
   */
  public void write(Effect.Persist persist) {
    requireUsable();
    if (persist.snapshot().isPresent()) {
      // Sync first, while the image still names the snapshot that an earlier checkpoint needs.
      guarded(this::syncRecord);
      image.apply(persist);
      guarded(() -> startCheckpoint(persist));
    } else {
      image.apply(persist);
      batch.add(persist);
    }
  }

  /**
   * Starts a segment with a provisional checkpoint for a snapshot that is not complete yet. Does
   * nothing unless the log holds the entry.
   *
   * @throws DiskException if the disk fails; the log is then unusable
   */
  public void prepareCheckpoint(LogPosition last) {
    requireUsable();
    if (last.index() > image.snapshot().index() && image.holds(last)) {
      sync();
      guarded(() -> {
        segments.roll();
        segments.append(image.provisionalCheckpoint(last));
        provisional = Optional.of(new Provisional(last, segments.name()));
      });
    }
  }

  /**
   * Writes the buffered batch without syncing it, for hosts that have other work before {@link
   * #sync}.
   *
   * @throws DiskException if the disk fails; the log is then unusable
   * @throws IllegalStateException if the log has failed or is closed
   */
  public void flush() {
    requireUsable();
    guarded(this::writeBatch);
  }

  /**
   * Makes all writes durable.
   *
   * @throws DiskException if the disk fails; unsynced data may be lost and the log is unusable
   * @throws IllegalStateException if the log has failed or is closed
   */
  public void sync() {
    requireUsable();
    guarded(() -> {
      writeBatch();
      syncRecord();
    });
  }

  /** Flushes and closes the log. Unsynced data may be lost. */
  @Override
  public void close() {
    if (failure == null) {
      try {
        writeBatch();
        segments.cutTail();
        var _ = segments.spares().deleteAll();
      } catch (DiskException e) {
        // Only sync guarantees durability.
      }
      failure = new IllegalStateException("it was closed");
    }
    segments.close();
  }

  private void requireUsable() {
    if (failure != null) {
      throw new IllegalStateException(
          "the log in "
              + directory
              + " accepts no more writes ("
              + failure.getMessage()
              + "); reopen it to recover the durable state",
          failure);
    }
  }

  private void guarded(Runnable action) {
    try {
      action.run();
    } catch (RuntimeException | Error e) {
      failure = e;
      throw e;
    }
  }

  /** Starts a new segment with a checkpoint, which subsumes the batch, unless one is prepared. */
  private void startCheckpoint(Effect.Persist persist) {
    Snapshot snapshot = persist.snapshot().orElseThrow();
    if (ownsSnapshots) {
      SnapshotFile.write(disk, directory, snapshot);
    } else if (!new SnapshotStore(disk, directory).has(snapshot.last())) {
      throw new IllegalStateException(
          "the snapshot of " + snapshot.last() + " is not in the store");
    }
    Optional<Provisional> prepared = provisional.filter(one -> one.last().equals(snapshot.last()));
    provisional = Optional.empty();
    if (prepared.isPresent()) {
      batch.add(persist);
      undurableCheckpoint = Optional.of(prepared.get().segment());
    } else {
      segments.roll();
      batch.becomeCheckpoint();
    }
  }

  private void writeBatch() {
    if (batch.isEmpty()) {
      return;
    }
    syncRecord();
    if (segments.full()) {
      segments.roll();
    }
    segments.append(batch.body(image));
    if (batch.isCheckpoint()) {
      undurableCheckpoint = Optional.of(segments.name());
    }
    batch.clear();
    image.evict();
  }

  private void syncRecord() {
    segments.sync();
    if (undurableCheckpoint.isPresent()) {
      var _ = removeUnneeded(undurableCheckpoint.get(), ownsSnapshots);
      undurableCheckpoint = Optional.empty();
    }
  }

  /** Removes the files that recovery from the given segment does not need. It must be durable. */
  private List<String> removeUnneeded(String firstSegment, boolean snapshotsToo) {
    String snapshot = SnapshotFile.name(image.snapshot());
    var removed = new ArrayList<String>();
    for (String name : disk.list(directory)) {
      boolean oldSegment = SegmentFormat.isName(name) && name.compareTo(firstSegment) < 0;
      boolean oldSnapshot = SnapshotFile.isName(name) && !name.equals(snapshot);
      boolean unfinished = name.endsWith(SnapshotFile.TEMPORARY_SUFFIX);
      if (oldSegment) {
        segments.spares().retire(name);
        removed.add(name);
      } else if (snapshotsToo && (oldSnapshot || unfinished)) {
        disk.delete(directory + "/" + name);
        removed.add(name);
      }
    }
    // Recovery ignores the files that a crash brings back, so a log can save this sync.
    if (!removed.isEmpty() && !segments.reuses()) {
      disk.syncDirectory(directory);
    }
    return removed;
  }
}
