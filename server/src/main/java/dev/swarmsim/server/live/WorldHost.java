package dev.swarmsim.server.live;

import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * Runs the worlds of a session. A server gives each a thread, and a browser runs them all on one.
 * Code that is shared by both must therefore never wait for a world that has been started.
 */
public interface WorldHost {
  /** Gives one world its turns. */
  interface Driver {
    /**
     * Returns whether the caller owns the world: in its turn, or as its creator before the start.
     */
    boolean isOwner();

    /**
     * Starts the turns.
     *
     * @param turn does the work that is due, and returns the real nanoseconds until there is more
     */
    void start(LongSupplier turn);

    /** Requests a turn as soon as possible. */
    void wake();

    /** Ends the turns. */
    void stop();
  }

  /** Returns the driver of a world that the caller is creating. */
  Driver newDriver();

  /** Runs long work, such as a replay, outside any world's turn. */
  void runInBackground(Runnable task);

  /** Completes a future after a real time, unless it is complete by then. */
  void completeAfter(CompletableFuture<Void> future, long millis);
}
