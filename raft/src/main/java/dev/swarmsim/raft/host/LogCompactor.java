package dev.swarmsim.raft.host;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.FollowerStatus;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.raft.storage.DiskException;
import dev.swarmsim.raft.storage.SnapshotDraft;
import java.io.IOException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;

/**
 * Writes a member's snapshots on the snapshot thread, and decides when they replace the log.
 *
 * <p>A leader keeps its log while a responsive follower still needs it. A follower that receives a
 * large snapshot would otherwise need the next one as soon as it has the first, and never catch up.
 * {@code entriesForSlowFollowers} does not shorten that wait: entries before a snapshot are only in
 * the heap, and may be evicted at any time.
 */
final class LogCompactor {

  /** Time in which a follower can restart and resume a snapshot or the entries from disk. */
  private static final long RESUME_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** A snapshot from its capture until the log is compacted. */
  private static final class Attempt {
    private final LogPosition last;
    private final long logBytes;
    private volatile boolean cancelled;
    private boolean written;

    Attempt(LogPosition last, long logBytes) {
      this.last = last;
      this.logBytes = logBytes;
    }
  }

  private final RaftServerOptions options;
  private final EffectPump pump;
  private final LogStore store;
  private final Background thread;
  private final IntConsumer throttle;
  private final MemberEvents events;

  /** The followers that were sent the snapshot in use. Never iterated. */
  private final Set<MemberId> receivers = new HashSet<>();

  /** Null between snapshots. */
  private Attempt attempt;

  private long entriesSinceCapture;
  private long bytesSinceCapture;

  /** Size of the applied entries after the snapshot in use, as {@code maxLogBytes} counts it. */
  private long logBytes;

  /** Whether the file of the snapshot in use is damaged. */
  private boolean damaged;

  LogCompactor(
      RaftServerOptions options,
      EffectPump pump,
      LogStore store,
      Background thread,
      IntConsumer throttle,
      MemberEvents events) {
    this.options = options;
    this.pump = pump;
    this.store = store;
    this.thread = thread;
    this.throttle = throttle;
    this.events = events;
  }

  void applied(int entries, long commandBytes) {
    entriesSinceCapture += entries;
    bytesSinceCapture += commandBytes;
    logBytes += commandBytes + (long) entries * RaftNode.ENTRY_HEAP_BYTES;
  }

  long logBytes() {
    return logBytes;
  }

  /** Returns whether the snapshot in use is damaged, and its replacement is not ready. */
  boolean damaged() {
    return damaged;
  }

  /** Makes a new snapshot due, because the file of the one in use is damaged. */
  void replaceDamaged() {
    damaged = true;
  }

  /** Notes that a follower is sent the snapshot in use, and will need the log after it. */
  void sending(MemberId follower) {
    receivers.add(follower);
  }

  /** Returns whether a snapshot must begin even if no further entry is applied. */
  boolean snapshotUrgent() {
    long bytes = bytesSinceCapture + entriesSinceCapture * RaftNode.ENTRY_HEAP_BYTES;
    return attempt == null && (damaged || bytes > options.maxLogBytes() / 2);
  }

  boolean snapshotDue() {
    return attempt == null
        && (entriesSinceCapture >= options.snapshotEveryEntries()
            || bytesSinceCapture >= options.snapshotEveryBytes()
            || snapshotUrgent());
  }

  /** Writes a captured state to its file, and then compacts the log. */
  void write(LogPosition last, Configuration configuration, SnapshotWriter writer) {
    var begun = new Attempt(last, logBytes);
    attempt = begun;
    entriesSinceCapture = 0;
    bytesSinceCapture = 0;
    store.snapshotBegun(last);
    long startNanos = events.nowNanos();
    thread.run(
        () -> {
          SnapshotDraft draft = store.snapshots().create(last, configuration);
          fill(draft, writer, begun);
          return () -> {
            try (draft) {
              draft.commit();
            }
            return () -> {
              begun.written = true;
              events.snapshotWritten(last.index(), draft.size(), startNanos);
              compactIfDue();
            };
          };
        },
        () -> !begun.cancelled);
  }

  private void fill(SnapshotDraft draft, SnapshotWriter writer, Attempt begun) throws IOException {
    // A writer may catch what its stream throws, and a part of a state must never become a
    // snapshot.
    try {
      writer.writeTo(
          draft.stream(bytes -> {
            requireNeeded(begun);
            throttle.accept(bytes);
          }));
      requireNeeded(begun);
      var _ = draft.flush();
    } catch (IOException | RuntimeException | Error e) {
      try {
        draft.discard();
      } catch (DiskException also) {
        e.addSuppressed(also);
      }
      throw e;
    }
  }

  private static void requireNeeded(Attempt begun) {
    if (begun.cancelled) {
      throw new CancellationException("the snapshot of " + begun.last + " is no longer needed");
    }
  }

  /** Lets a written snapshot replace the log, unless a follower is catching up. */
  void compactIfDue() {
    if (attempt == null || !attempt.written) {
      return;
    }
    long index = attempt.last.index();
    Optional<FollowerStatus> behind = followerBefore(index);
    if (behind.isPresent() && !damaged) {
      if (logBytes < options.effectiveCatchUpBytes()) {
        return;
      }
      events.leftBehind(behind.get().id());
    }
    logBytes -= attempt.logBytes;
    damaged = false;
    attempt = null;
    receivers.clear();
    pump.input(new Input.SnapshotTaken(index, ByteString.EMPTY));
  }

  private Optional<FollowerStatus> followerBefore(long index) {
    return pump.raft().followers().stream()
        .filter(follower -> follower.match() < index && responds(follower))
        .findFirst();
  }

  private boolean responds(FollowerStatus follower) {
    long silentNanos = events.nowNanos() - follower.heardNanos();
    return silentNanos <= options.electionTimeoutNanos()
        || (catchesUp(follower) && silentNanos <= RESUME_NANOS);
  }

  /** Such a follower is busy, and one pause must not cost it a further snapshot. */
  private boolean catchesUp(FollowerStatus follower) {
    RaftNode raft = pump.raft();
    boolean needsEvicted =
        follower.match() >= raft.log().snapshotPosition().index()
            && follower.match() + 1 < raft.firstCachedIndex();
    return needsEvicted
        || receivers.contains(follower.id())
        || follower.sending() == FollowerStatus.Sending.SNAPSHOT;
  }

  /** Deletes the snapshots that a durable checkpoint has made unnecessary. */
  void checkpointed(LogPosition last) {
    thread.execute(() -> store.snapshots().deleteBefore(last.index()));
  }

  /** Gives up the snapshot in progress, because the state is replaced or the member stops. */
  void restart() {
    if (attempt != null) {
      attempt.cancelled = true;
      attempt = null;
    }
    entriesSinceCapture = 0;
    bytesSinceCapture = 0;
    logBytes = 0;
    damaged = false;
    receivers.clear();
  }
}
