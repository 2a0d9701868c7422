package dev.swarmsim.raft.host;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.raft.admission.Roster;
import dev.swarmsim.raft.storage.Disk;
import dev.swarmsim.raft.storage.FileDisk;
import dev.swarmsim.raft.storage.HeapDisk;
import dev.swarmsim.raft.storage.RosterFile;
import dev.swarmsim.raft.storage.SerialDisk;
import dev.swarmsim.raft.storage.SnapshotStore;
import dev.swarmsim.raft.storage.WriteAheadLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * A member's log, snapshots and roster. Without files, it discards the log and keeps snapshots in
 * the heap.
 */
final class LogStore implements AutoCloseable {
  /** Log directory, relative to the member's disk. */
  static final String DIRECTORY = "raft";

  /** Segments of 64 MiB, as in etcd: starting one takes about ten syncs that change metadata. */
  private static final long REAL_SEGMENT_BYTES = 64L << 20;

  private static final long MIN_SEGMENT_BYTES = 1 << 10;

  private final Disk disk;
  private final Optional<WriteAheadLog> log;
  private final Optional<Roster> foundRoster;

  /** Dropped when it is taken, because its entries hold whole segments in memory. */
  private Optional<DurableState> found;

  private List<LogPosition> snapshotsBegun = new ArrayList<>();

  private LogStore(
      Disk disk, Optional<WriteAheadLog> log, DurableState found, Optional<Roster> foundRoster) {
    this.disk = disk;
    this.foundRoster = foundRoster;
    this.log = log;
    this.found = Optional.of(found);
  }

  /**
   * Opens a member's storage and, for a new group, writes the initial membership.
   *
   * @throws IllegalArgumentException if the storage belongs to another member
   * @throws LostLogException if the storage shows that the member has lost its log
   */
  static LogStore open(RaftServerOptions options) {
    return switch (options.storage()) {
      case Storage.Memory() ->
          new LogStore(
              SerialDisk.of(new HeapDisk()),
              Optional.empty(),
              initialState(options),
              Optional.empty());
      case Storage.Files(var directory) -> open(FileDisk.open(directory), options);
      case Storage.OnDisk(var disk) -> open(SerialDisk.of(disk), options);
    };
  }

  private static LogStore open(Disk disk, RaftServerOptions options) {
    try {
      Optional<Roster> roster = RosterFile.read(disk, DIRECTORY);
      boolean marked = OwnerMark.exists(disk);
      requireOwnLog(disk, roster, marked, options);
      long usual =
          disk instanceof FileDisk
              ? REAL_SEGMENT_BYTES
              : WriteAheadLog.Options.DEFAULT.segmentBytes();
      // Recovery reads a whole segment at a time.
      var segments =
          new WriteAheadLog.Options(
              Math.clamp(options.logCacheBytes() / 2, MIN_SEGMENT_BYTES, usual));
      // Only a checkpoint needs entries again, and rarely any but the newest.
      long cacheBytes = Math.min(options.logCacheBytes(), LogLimits.SPARE_BYTES);
      var opened =
          options.reuseSegments()
              ? WriteAheadLog.openReusingSegments(disk, DIRECTORY, segments, cacheBytes)
              : WriteAheadLog.openWithCache(disk, DIRECTORY, segments, cacheBytes);
      if (!marked) {
        // Only now, so that a mark proves that a log has existed.
        OwnerMark.write(disk, options.cluster(), options.id());
      }
      DurableState found = opened.state();
      if (found.equals(DurableState.EMPTY) && !options.founders().voters().isEmpty()) {
        found = initialState(options);
        opened
            .log()
            .write(
                new Effect.Persist(
                    1, Optional.of(found.hardState()), Optional.empty(), found.entries(), true));
        opened.log().sync();
      }
      return new LogStore(disk, Optional.of(opened.log()), found, roster);
    } catch (RuntimeException e) {
      disk.close();
      throw e;
    }
  }

  /** Call it before the log is opened, which would begin a new one. */
  private static void requireOwnLog(
      Disk disk, Optional<Roster> roster, boolean marked, RaftServerOptions options) {
    MemberId self = options.id();
    roster.ifPresent(stored -> requireOwner(stored, self));
    if (marked) {
      OwnerMark.verify(disk, options.cluster(), self);
    }
    if (roster.filter(one -> !one.admitted() && one.contradicts(one.own())).isPresent()) {
      throw LostLogException.otherDirectory(self);
    }
    if ((marked || roster.isPresent()) && !WriteAheadLog.exists(disk, DIRECTORY)) {
      throw LostLogException.deleted(self);
    }
  }

  /** Throws an {@link IllegalArgumentException} if a roster is that of another member. */
  static void requireOwner(Roster roster, MemberId self) {
    if (!roster.own().member().equals(self)) {
      throw new IllegalArgumentException(
          "the storage belongs to member %s, not to member %s; use this member's own directory, or an empty one with a new id"
              .formatted(roster.own().member(), self));
    }
  }

  private static DurableState initialState(RaftServerOptions options) {
    Configuration founders = options.founders();
    return founders.voters().isEmpty() ? DurableState.EMPTY : DurableState.founding(founders);
  }

  /** Returns the state recovered at startup, once. Its snapshot has no data. */
  DurableState takeFound() {
    DurableState state = found.orElseThrow();
    found = Optional.empty();
    return state;
  }

  /** Returns the roster with which a member starts, and makes it durable. */
  Roster startRoster(RaftNode raft, RandomGenerator random) {
    Roster roster = foundRoster.orElseGet(() -> Roster.fresh(raft.id(), random));
    if (!roster.admitted() && hasTakenPart(raft.term())) {
      // Only a release before 0.7.0 takes part without being admitted.
      List<MemberId> members = raft.configuration().members().stream().map(Member::id).toList();
      roster = Roster.withoutIds(raft.id(), members);
    }
    if (durable()) {
      // Also if it is unchanged: after a failed sync, it may have been read from a cache.
      RosterFile.write(disk, DIRECTORY, roster);
    }
    return roster;
  }

  /** Returns whether a member in this term may have voted, or acknowledged an entry. */
  static boolean hasTakenPart(long term) {
    return term > 1;
  }

  /** Stores a roster, then runs {@code done} on the event loop. */
  void write(Roster roster, Background thread, Runnable done) {
    if (durable()) {
      thread.run(() ->
          () -> {
            RosterFile.write(disk, DIRECTORY, roster);
            return done;
          });
    } else {
      done.run();
    }
  }

  /** Outlines the recovered entries that stay on disk. Call it before the first write. */
  List<Entry> landmarks() {
    return log.map(WriteAheadLog::landmarks).orElse(List.of());
  }

  /** Returns a recovered state with the entries that stay on disk, which it reads. */
  DurableState whole(DurableState recovered) {
    long from = recovered.snapshot().map(snapshot -> snapshot.last().index()).orElse(0L) + 1;
    var entries =
        new ArrayList<>(read(from, recovered.entries().getFirst().index() - 1, Long.MAX_VALUE));
    entries.addAll(recovered.entries());
    return new DurableState(recovered.hardState(), recovered.snapshot(), entries);
  }

  /** Reads entries as {@link dev.swarmsim.raft.storage.StoredEntries#read} does, on any thread. */
  List<Entry> read(long from, long through, long enoughBytes) {
    return log.orElseThrow().stored().read(from, through, enoughBytes);
  }

  /** Returns whether writes reach a disk. */
  boolean durable() {
    return log.isPresent();
  }

  SnapshotStore snapshots() {
    return new SnapshotStore(disk, DIRECTORY);
  }

  /** Makes the next write prepare the checkpoint for a snapshot that is being written. */
  void snapshotBegun(LogPosition last) {
    if (durable()) {
      snapshotsBegun.add(last);
    }
  }

  /** Writes a batch in order and syncs it, then runs {@code done} on the event loop. */
  void write(List<Effect.Persist> batch, Background thread, Runnable done) {
    if (log.isEmpty()) {
      done.run();
      return;
    }
    WriteAheadLog files = log.get();
    List<LogPosition> begun = snapshotsBegun.isEmpty() ? List.of() : snapshotsBegun;
    if (!begun.isEmpty()) {
      snapshotsBegun = new ArrayList<>();
    }
    thread.run(() -> {
      write(files, batch, begun);
      files.flush();
      return () -> {
        files.sync();
        return done;
      };
    });
  }

  /**
   * Prepares each checkpoint as early as possible, but after the checkpoints of earlier snapshots.
   * The log has only one prepared checkpoint, and writes any other with all entries after it.
   */
  private static void write(
      WriteAheadLog files, List<Effect.Persist> batch, List<LogPosition> begun) {
    int written = 0;
    for (LogPosition last : begun) {
      int end = written;
      for (int i = written; i < batch.size(); i++) {
        if (batch.get(i).snapshot().filter(one -> one.last().index() < last.index()).isPresent()) {
          end = i + 1;
        }
      }
      batch.subList(written, end).forEach(files::write);
      written = end;
      files.prepareCheckpoint(last);
    }
    batch.subList(written, batch.size()).forEach(files::write);
  }

  /** Closes the files. No job may be running. */
  @Override
  public void close() {
    log.ifPresent(WriteAheadLog::close);
    disk.close();
  }
}
