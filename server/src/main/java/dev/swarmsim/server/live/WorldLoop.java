package dev.swarmsim.server.live;

import dev.swarmsim.simulator.run.WorldStage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Event loop of a world: each turn runs the posted tasks and the events that are due. The {@link
 * WorldHost} decides on which thread.
 *
 * <p>Before {@link #start}, its creator owns the world. An internal error stops the world, and
 * every later task fails with that error.
 */
final class WorldLoop {
  /** Maximum virtual time to advance before posted tasks run. */
  private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** Maximum sleep, so that a jump of the real clock is noticed. */
  private static final long MAX_SLEEP_NANOS = TimeUnit.SECONDS.toNanos(1);

  private record Waiter(BooleanSupplier condition, CompletableFuture<Void> met) {}

  /** Work of a client for which time passes in lockstep, up to a virtual time. */
  private record Demand(BooleanSupplier satisfied, long untilNanos) {}

  private final WorldStage stage;
  private final Pacer pacer;
  private final WorldHost host;
  private final WorldHost.Driver driver;
  private final Queue<Runnable> posted = new ConcurrentLinkedQueue<>();
  private final List<Waiter> waiters = new ArrayList<>();
  private final Deque<Demand> demands = new ArrayDeque<>();
  private final CompletableFuture<Void> closing = new CompletableFuture<>();

  private volatile boolean lockstep;
  private volatile boolean closed;
  private volatile Throwable failure;
  private volatile Consumer<WorldStage> watcher = _ -> {};

  WorldLoop(WorldStage stage, Pacer pacer, WorldHost host) {
    this.stage = stage;
    this.pacer = pacer;
    this.host = host;
    this.driver = host.newDriver();
  }

  void start() {
    driver.start(this::turn);
  }

  /** Returns whether the world has neither failed nor been closed. */
  boolean isRunning() {
    return failure == null && !closed;
  }

  /** Returns the error that stopped the world, or null. */
  Throwable failure() {
    return failure;
  }

  /** Sets the callback that runs whenever the world may have changed. */
  void watch(Consumer<WorldStage> callback) {
    watcher = callback;
  }

  /** Completes when a condition holds or a real time has passed. */
  CompletableFuture<Void> await(BooleanSupplier condition, long timeoutMillis) {
    var met = new CompletableFuture<Void>();
    post(() -> waiters.add(new Waiter(condition, met)));
    host.completeAfter(met, timeoutMillis);
    return met;
  }

  private void post(Runnable task) {
    posted.add(task);
    driver.wake();
  }

  /** Runs a task in the world's next turn; immediately, if the caller owns the world. */
  <T> CompletableFuture<T> submit(Function<WorldStage, CompletableFuture<T>> task) {
    if (driver.isOwner()) {
      return execute(task);
    }
    var future = new CompletableFuture<T>();
    if (closed) {
      future.completeExceptionally(new IllegalStateException("the session has ended"));
      return future;
    }
    post(() -> {
      // Run due events first, so that a replay can insert the task at the same position.
      // The clock rests between turns, so it is moved up to the next event.
      runEvents(Math.max(stage.nowNanos(), Math.min(pacer.dueNanos(), stage.nextNanos())));
      var _ =
          execute(task)
              .whenComplete((result, error) -> {
                if (error == null) {
                  future.complete(result);
                } else {
                  future.completeExceptionally(error);
                }
              });
    });
    return future;
  }

  private <T> CompletableFuture<T> execute(Function<WorldStage, CompletableFuture<T>> task) {
    if (failure != null) {
      return CompletableFuture.failedFuture(failure);
    }
    try {
      return task.apply(stage);
    } catch (RuntimeException | StackOverflowError error) {
      // A stack overflow, for example on deeply nested input, fails only this task.
      return CompletableFuture.failedFuture(error);
    } catch (Error fatal) {
      failure = fatal;
      return CompletableFuture.failedFuture(fatal);
    }
  }

  void runInLockstep() {
    lockstep = true;
  }

  boolean isInLockstep() {
    return lockstep;
  }

  /** In lockstep and while paused, advances time after the current task until a condition holds. */
  void demand(BooleanSupplier satisfied, long maxNanos) {
    if (lockstep && pacer.isPaused()) {
      demands.add(new Demand(satisfied, stage.nowNanos() + maxNanos));
    }
  }

  private void runTask(Runnable task) {
    task.run();
    while (!demands.isEmpty()) {
      Demand demand = demands.remove();
      while (!demand.satisfied().getAsBoolean()
          && stage.nextNanos() <= demand.untilNanos()
          && isRunning()) {
        runEvents(stage.nextNanos());
      }
      pacer.rebase();
    }
  }

  /** Advances to a virtual time immediately, and continues from there at the same speed. */
  void jumpTo(long nanos) {
    runEvents(nanos);
    pacer.rebase();
    notifyWatcher();
    if (failure != null) {
      throw new IllegalStateException("the simulation has stopped", failure);
    }
  }

  /** Returns the real nanoseconds until the next turn, unless a task is posted earlier. */
  private long turn() {
    runPosted();
    catchUp();
    notifyWatcher();
    notifyWaiters();
    long next = failure == null ? stage.nextNanos() : Long.MAX_VALUE;
    return posted.isEmpty() ? Math.min(pacer.realUntil(next), MAX_SLEEP_NANOS) : 0;
  }

  /** Runs only the tasks that are already queued, so that busy clients cannot stop the clock. */
  private void runPosted() {
    for (int left = posted.size(); left > 0 && !closed; left--) {
      runTask(posted.remove());
    }
  }

  private void notifyWaiters() {
    for (Waiter waiter : waiters) {
      if (failure != null || waiter.condition().getAsBoolean()) {
        waiter.met().complete(null);
      }
    }
    waiters.removeIf(waiter -> waiter.met().isDone());
  }

  /** Runs due events, at most one time slice per call. */
  private void catchUp() {
    long due = pacer.dueNanos();
    long now = stage.nowNanos();
    if (due > now) {
      // Time without events costs nothing, so the slice starts at the next event.
      runEvents(Math.min(due, Math.min(due, stage.nextNanos()) + SLICE_NANOS));
    }
  }

  /** Runs the events up to a virtual time. An error in one stops the world. */
  void runEvents(long untilNanos) {
    runGuarded(() -> stage.runTo(untilNanos));
  }

  private void notifyWatcher() {
    runGuarded(() -> watcher.accept(stage));
  }

  /**
   * Runs an action unless the world has failed or is closed. An exception stops the world but not
   * its turns, which must still fail the posted tasks.
   */
  private void runGuarded(Runnable action) {
    if (!isRunning()) {
      return;
    }
    try {
      action.run();
    } catch (RuntimeException | Error fatal) {
      failure = fatal;
    }
  }

  void onClose(Runnable callback) {
    var _ = closing.thenRun(callback);
  }

  /** Stops the world and drops pending tasks. */
  void close() {
    closed = true;
    closing.complete(null);
    driver.stop();
  }
}
