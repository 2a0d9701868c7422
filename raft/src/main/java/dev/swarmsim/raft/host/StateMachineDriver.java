package dev.swarmsim.raft.host;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.Snapshot;
import dev.swarmsim.raft.storage.SnapshotStore;
import dev.swarmsim.raft.storage.StoredSnapshot;
import java.io.InputStream;
import java.util.List;
import java.util.concurrent.CancellationException;

/**
 * Passes committed entries, snapshots and reads to a member's state machine, in order. While a
 * snapshot is restored on the snapshot thread, entries and reads wait here and the member keeps
 * replicating.
 */
final class StateMachineDriver {
  /** A longer backlog is applied in turns, so that heartbeats are handled between them. */
  private static final int ENTRIES_PER_TURN = 4096;

  private final HostedState state;
  private final SnapshotStore snapshots;
  private final Background thread;
  private final PendingClientRequests requests;
  private final LogCompactor compactor;
  private final MemberEvents events;
  private final Runnable resumeLater;
  private final long storedIndex;

  private final ApplyBacklog backlog;

  /** The snapshot that is being restored, or null. The snapshot thread gives up any other. */
  private volatile LogPosition restoring;

  private LogPosition applied = LogPosition.ORIGIN;
  private Configuration configuration = Configuration.EMPTY;
  private boolean initial = true;

  /**
   * Creates a driver for a member that has not taken a step.
   *
   * @param lastIndex the end of the recovered log
   * @param resumeLater calls {@link #resume} in a later turn of the event loop
   * @throws IllegalArgumentException if the state machine is ahead of the log
   */
  StateMachineDriver(
      HostedState state,
      long lastIndex,
      ApplyBacklog backlog,
      SnapshotStore snapshots,
      Background thread,
      PendingClientRequests requests,
      LogCompactor compactor,
      MemberEvents events,
      Runnable resumeLater) {
    this.state = state;
    this.backlog = backlog;
    this.snapshots = snapshots;
    this.thread = thread;
    this.requests = requests;
    this.compactor = compactor;
    this.events = events;
    this.resumeLater = resumeLater;
    this.storedIndex = state.storedIndex();
    if (storedIndex > lastIndex) {
      throw new IllegalArgumentException(
          "the state machine has applied index %d, but the member's log ends at %d; they must be kept, restored and deleted together"
              .formatted(storedIndex, lastIndex));
    }
  }

  /** Returns the index of the state that the machine found on its own disk, or 0. */
  long storedIndex() {
    return storedIndex;
  }

  long appliedIndex() {
    return applied.index();
  }

  /** Returns whether the applied entries are known to include no command. */
  boolean isInitial() {
    return initial;
  }

  /** Returns the size of the log after the snapshot that the core has handed over. */
  long logBytes() {
    return compactor.logBytes() + backlog.bytes();
  }

  /** Applies entries after all earlier work. */
  void add(Effect.Apply apply) {
    boolean idle = backlog.isEmpty();
    backlog.add(apply.entries());
    if (idle) {
      resume();
    }
  }

  /** Serves a read after all earlier work. */
  void add(Effect.ReadReady ready) {
    boolean idle = backlog.isEmpty();
    backlog.add(ready);
    if (idle) {
      resume();
    }
  }

  /** Works on the backlog for one turn. */
  void resume() {
    int left = ENTRIES_PER_TURN;
    while (restoring == null && !backlog.isEmpty()) {
      if (left == 0) {
        resumeLater.run();
        return;
      }
      ApplyBacklog.Item next = backlog.take(left).orElse(null);
      if (next instanceof ApplyBacklog.Held held) {
        left -= held.entries().size();
        apply(held.entries());
      } else if (next instanceof ApplyBacklog.Read(Effect.ReadReady ready)) {
        requests.readReady(ready);
      } else {
        return;
      }
    }
  }

  /** Begins a snapshot that cannot wait for further entries. */
  void snapshotIfUrgent() {
    if (restoring == null && compactor.snapshotUrgent()) {
      snapshot();
    }
  }

  private void snapshot() {
    // Before storedIndex, the state has more than the applied entries. And the checkpoint repeats
    // all entries after the snapshot in one record, so they must fit into the heap.
    if (applied.index() >= storedIndex && !backlog.hasStoredAfter(applied.index())) {
      compactor.write(applied, configuration, state.capture());
    }
  }

  private void apply(List<Entry> entries) {
    long bytes = 0;
    for (int i = 0; i < entries.size(); i++) {
      Entry entry = entries.get(i);
      ByteString result = ByteString.EMPTY;
      if (entry.payload() instanceof Entry.Command(ByteString command)) {
        bytes += command.size();
        initial = false;
        if (entry.index() > storedIndex) {
          result = state.apply(entry.index(), command);
        } else {
          state.replay(entry.index(), command);
        }
      } else if (entry.payload() instanceof Entry.Membership(Configuration changed)) {
        configuration = changed;
      }
      requests.applied(entry, result);
    }
    applied = entries.getLast().position();
    events.applied(entries.size(), applied.index());
    compactor.applied(entries.size(), bytes);
    // After a snapshot, LogicUpgrade could not tell that the group is new.
    if (compactor.snapshotDue() && !(initial && state.supportedVersion() > 0)) {
      snapshot();
    }
  }

  /**
   * Restores a snapshot from its file. It replaces the entries and any snapshot that still wait.
   */
  void restore(Snapshot snapshot) {
    LogPosition last = snapshot.last();
    backlog.restartAfter(last.index());
    restoring = last;
    initial = false;
    compactor.restart();
    long startNanos = events.nowNanos();
    thread.run(
        () -> {
          try (StoredSnapshot stored = snapshots.open(last)) {
            requireNeeded(last);
            InputStream in = stored.stream(_ -> requireNeeded(last));
            Runnable rest = last.index() > storedIndex ? state.load(in) : state.reload(in);
            long size = stored.size();
            return () ->
                () -> {
                  rest.run();
                  restored(snapshot, size, startNanos);
                };
          }
        },
        () -> last.equals(restoring));
  }

  private void requireNeeded(LogPosition last) {
    if (!last.equals(restoring)) {
      throw new CancellationException("the snapshot of " + last + " is no longer needed");
    }
  }

  private void restored(Snapshot snapshot, long bytes, long startNanos) {
    restoring = null;
    applied = snapshot.last();
    configuration = snapshot.configuration();
    requests.restored(applied.index());
    events.restoredThrough(applied.index());
    if (applied.index() > storedIndex) {
      events.snapshotRestored(applied.index(), bytes, startNanos);
    }
    resumeLater.run();
  }

  /** Drops all work that waits, and makes a restore give up. */
  void stop() {
    backlog.clear();
    restoring = null;
  }
}
