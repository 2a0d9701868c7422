package dev.swarmsim.server.threads;

import dev.swarmsim.server.live.WorldHost;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/** The host of a server: each world and each background task has its own thread. */
public final class ThreadedHost implements WorldHost {
  @Override
  public Driver newDriver() {
    return new WorldThread();
  }

  @Override
  public void runInBackground(Runnable task) {
    Thread.ofPlatform().daemon().name("swarmsim-background").start(task);
  }

  @Override
  public void completeAfter(CompletableFuture<Void> future, long millis) {
    var _ = future.completeOnTimeout(null, millis, TimeUnit.MILLISECONDS);
  }

  private static final class WorldThread implements Driver {
    private volatile Thread owner = Thread.currentThread();
    private volatile boolean stopped;

    @Override
    public boolean isOwner() {
      return Thread.currentThread().equals(owner);
    }

    @Override
    public void start(LongSupplier turn) {
      owner = Thread.ofPlatform().daemon().name("swarmsim-world").unstarted(() -> run(turn));
      owner.start();
    }

    private void run(LongSupplier turn) {
      while (!stopped && !Thread.currentThread().isInterrupted()) {
        LockSupport.parkNanos(turn.getAsLong());
      }
    }

    @Override
    public void wake() {
      LockSupport.unpark(owner);
    }

    @Override
    public void stop() {
      stopped = true;
      if (!isOwner()) {
        owner.interrupt();
      }
    }
  }
}
