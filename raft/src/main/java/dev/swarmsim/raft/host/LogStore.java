package dev.swarmsim.raft.host;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.storage.Disk;
import dev.swarmsim.raft.storage.FileDisk;
import dev.swarmsim.raft.storage.WriteAheadLog;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A member's durable state, and the thread that writes it. */
interface LogStore extends AutoCloseable {
  /** Log directory, relative to the member's disk. */
  String DIRECTORY = "raft";

  /** Returns the state recovered at startup. */
  DurableState found();

  /**
   * Writes a batch in order and syncs it, then calls one of the callbacks on any thread.
   *
   * @param failed receives the error; no further writes are allowed after it
   */
  void write(List<Effect.Persist> batch, Runnable done, Consumer<Throwable> failed);

  /** Waits for the write in progress and closes the files. */
  @Override
  void close();

  /**
   * Opens a member's storage and, for a new group, writes the initial membership.
   *
   * @throws IllegalArgumentException if the storage belongs to another member
   */
  static LogStore open(RaftServerOptions options) {
    return switch (options.storage()) {
      case Storage.Memory() -> new InMemory(initialState(options.founders()));
      case Storage.Files(var directory) -> OnDisk.open(FileDisk.open(directory), options);
      case Storage.OnDisk(var disk) -> OnDisk.open(disk, options);
    };
  }

  private static DurableState initialState(Configuration founders) {
    return founders.voters().isEmpty() ? DurableState.EMPTY : DurableState.founding(founders);
  }

  /** Discards all writes. */
  record InMemory(DurableState found) implements LogStore {
    @Override
    public void write(List<Effect.Persist> batch, Runnable done, Consumer<Throwable> failed) {
      done.run();
    }

    @Override
    public void close() {}
  }

  /** Writes and syncs on a separate thread, so that the event loop is not blocked. */
  final class OnDisk implements LogStore {
    /** Segments of 64 MiB, as in etcd: starting one takes about ten syncs that change metadata. */
    private static final WriteAheadLog.Options REAL_FILES = new WriteAheadLog.Options(64L << 20);

    private final Disk disk;
    private final WriteAheadLog log;
    private final DurableState found;
    private final ExecutorService thread;

    private OnDisk(Disk disk, WriteAheadLog log, DurableState found, String threadName) {
      this.disk = disk;
      this.log = log;
      this.found = found;
      this.thread =
          Executors.newSingleThreadExecutor(
              task -> Thread.ofPlatform().name(threadName).unstarted(task));
    }

    static OnDisk open(Disk disk, RaftServerOptions options) {
      Configuration founders = options.founders();
      try {
        OwnerMark.claim(disk, options.cluster(), options.id());
        var opened =
            WriteAheadLog.open(
                disk,
                DIRECTORY,
                disk instanceof FileDisk ? REAL_FILES : WriteAheadLog.Options.DEFAULT);
        DurableState found = opened.state();
        if (found.equals(DurableState.EMPTY) && !founders.voters().isEmpty()) {
          found = initialState(founders);
          opened.log().write(firstWrite(found));
          opened.log().sync();
        }
        return new OnDisk(disk, opened.log(), found, "raft-log-" + options.id());
      } catch (RuntimeException e) {
        disk.close();
        throw e;
      }
    }

    private static Effect.Persist firstWrite(DurableState found) {
      return new Effect.Persist(
          1, Optional.of(found.hardState()), Optional.empty(), found.entries(), true);
    }

    @Override
    public DurableState found() {
      return found;
    }

    @Override
    public void write(List<Effect.Persist> batch, Runnable done, Consumer<Throwable> failed) {
      thread.execute(
          () -> {
            try {
              for (Effect.Persist persist : batch) {
                log.write(persist);
              }
              log.sync();
            } catch (RuntimeException | Error e) {
              failed.accept(e);
              return;
            }
            done.run();
          });
    }

    @Override
    public void close() {
      thread.shutdown();
      boolean interrupted = false;
      try {
        if (!thread.awaitTermination(10, TimeUnit.SECONDS)) {
          thread.shutdownNow();
        }
      } catch (InterruptedException e) {
        interrupted = true;
      }
      log.close();
      disk.close();
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
