package dev.swarmsim.browser.worker;

import dev.swarmsim.scheduler.model.Driver;
import dev.swarmsim.server.live.WorldHost;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Runs all worlds and background tasks on one thread, whenever a timer calls {@link #turn}. */
final class TimerHost implements WorldHost {
  private static final long MAX_SLEEP_NANOS = TimeUnit.SECONDS.toNanos(1);

  private record Expiry(CompletableFuture<Void> future, long atNanos) {}

  private final LongSupplier clock;
  private final List<Turns> worlds = new ArrayList<>();
  private final Queue<Runnable> background = new ArrayDeque<>();
  private final List<Expiry> expiries = new ArrayList<>();

  /**
   * @param clock the real clock, in nanoseconds
   */
  TimerHost(LongSupplier clock) {
    this.clock = clock;
  }

  @Override
  public Driver newDriver() {
    return new Turns();
  }

  @Override
  public void runInBackground(Runnable task) {
    background.add(task);
  }

  @Override
  public void completeAfter(CompletableFuture<Void> future, long millis) {
    expiries.add(new Expiry(future, clock.getAsLong() + TimeUnit.MILLISECONDS.toNanos(millis)));
  }

  /** Does the work that is due, and returns the real nanoseconds until there is more. */
  long turn() {
    long now = clock.getAsLong();
    for (Expiry expiry : List.copyOf(expiries)) {
      if (expiry.atNanos() <= now) {
        expiry.future().complete(null);
      }
    }
    for (Turns world : List.copyOf(worlds)) {
      if (world.dueNanos <= now) {
        world.take();
      }
    }
    if (!background.isEmpty()) {
      background.remove().run();
    }
    expiries.removeIf(expiry -> expiry.future().isDone());
    return background.isEmpty() ? sleepNanos() : 0;
  }

  private long sleepNanos() {
    long now = clock.getAsLong();
    long next = now + MAX_SLEEP_NANOS;
    for (Expiry expiry : expiries) {
      next = Math.min(next, expiry.atNanos());
    }
    for (Turns world : worlds) {
      next = Math.min(next, world.dueNanos);
    }
    return Math.max(0, next - now);
  }

  private final class Turns implements Driver {
    private LongSupplier turn = () -> 0;
    private boolean owned = true;
    private long dueNanos;

    @Override
    public boolean isOwner() {
      return owned;
    }

    @Override
    public void start(LongSupplier work) {
      turn = work;
      owned = false;
      worlds.add(this);
      wake();
    }

    private void take() {
      owned = true;
      try {
        long sleepNanos = turn.getAsLong();
        dueNanos = clock.getAsLong() + sleepNanos;
      } finally {
        owned = false;
      }
    }

    @Override
    public void wake() {
      dueNanos = clock.getAsLong();
    }

    @Override
    public void stop() {
      worlds.remove(this);
    }
  }
}
