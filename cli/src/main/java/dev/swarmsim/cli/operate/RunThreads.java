package dev.swarmsim.cli.operate;

import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Thread pool for the independent runs of advice. It has a thread for each core, or fewer if the
 * heap has no room for so many copies of the cluster.
 *
 * <p>It measures a copy when it gets its first task, so the caller opens one before that.
 */
final class RunThreads implements Executor, AutoCloseable {

  /** The part of the heap that the serial collector has for old objects. */
  private static final double USABLE_SHARE = 2.0 / 3;

  /** What a run may add to its copy, mostly in Raft's logs and the histories of changes. */
  private static final long GROWTH_BYTES = 32 << 20;

  private final Runtime runtime = Runtime.getRuntime();
  private Optional<ExecutorService> pool = Optional.empty();

  /** What the heap holds apart from any copy, such as the imported file; 0 if it is not known. */
  private long sharedBytes;

  /** Returns how many runs fit into a heap beside what it holds; at least one. */
  static int count(int cores, long maxBytes, long usedBytes, long copyBytes) {
    long freeBytes = (long) (maxBytes * USABLE_SHARE) - usedBytes;
    return Math.clamp(freeBytes / (copyBytes + GROWTH_BYTES), 1, cores);
  }

  private int count() {
    long usedBytes = usedBytes();
    return count(
        runtime.availableProcessors(),
        runtime.maxMemory(),
        usedBytes,
        Math.max(0, usedBytes - sharedBytes));
  }

  /** Notes what all copies will share. Call it before the first one is opened. */
  synchronized void measureShared() {
    if (pool.isEmpty() && collectIfTight()) {
      sharedBytes = usedBytes();
    }
  }

  @Override
  public synchronized void execute(Runnable run) {
    if (pool.isEmpty()) {
      collectIfTight();
      pool =
          Optional.of(
              Executors.newFixedThreadPool(
                  count(), Thread.ofPlatform().name("run-", 1).daemon().factory()));
    }
    pool.orElseThrow().execute(run);
  }

  /** A collection takes time, so garbage counts as used unless that would leave a core idle. */
  private boolean collectIfTight() {
    boolean tight = count() < runtime.availableProcessors();
    if (tight) {
      runtime.gc();
    }
    return tight;
  }

  private long usedBytes() {
    return runtime.totalMemory() - runtime.freeMemory();
  }

  /** Drops the runs that have not begun. */
  @Override
  public synchronized void close() {
    pool.ifPresent(ExecutorService::shutdownNow);
  }
}
