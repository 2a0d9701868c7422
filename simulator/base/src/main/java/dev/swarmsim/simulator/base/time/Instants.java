package dev.swarmsim.simulator.base.time;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Runs observers at the end of each instant at which the world has reported a change, and when a
 * {@linkplain ChangeCounter cached value} that they read expires. So heartbeats cost them nothing.
 * An expiry is not an event in the queue, so it neither changes the trace nor shortens a skip.
 */
public final class Instants {
  private final EventQueue queue;
  private final List<BooleanSupplier> observers = new ArrayList<>();
  private final ArrayDeque<Runnable> due = new ArrayDeque<>();
  private final Runnable notification = this::notifyObservers;
  private long expiryNanos = Long.MAX_VALUE;
  private long notifiedReports = -1;
  private boolean polls;

  Instants(EventQueue queue) {
    this.queue = queue;
  }

  /**
   * Like {@link #observe}, for state that does not report its changes. From now on, all observers
   * run after the last event of each time.
   */
  public void poll(BooleanSupplier observer) {
    polls = true;
    observe(observer);
  }

  /** Runs an observer now, and then after each change or expiry until it returns false. */
  public void observe(BooleanSupplier observer) {
    expireAt(
        queue
            .changes()
            .expiryOf(() -> {
              if (observer.getAsBoolean()) {
                observers.add(observer);
              }
            }));
  }

  /** Schedules an action after all events and observers of a time. */
  public void atEndOf(long timeNanos, Runnable action) {
    queue.at(timeNanos, () -> due.add(action));
  }

  /** Returns the time of the next event or expiry; {@link Long#MAX_VALUE} if there is none. */
  public long nextNanos() {
    return Math.min(queue.nextNanos(), Math.max(expiryNanos, queue.nowNanos()));
  }

  /** Runs the next event, or advances to an earlier expiry. Call {@link #endIfOver} afterwards. */
  public void step() {
    if (nextNanos() < queue.nextNanos()) {
      queue.advanceTo(nextNanos());
    } else {
      queue.step();
    }
  }

  /** Ends the present instant, unless it has further events. */
  public void endIfOver() {
    if (!observers.isEmpty() && isOver() && mayHaveChanged()) {
      notifiedReports = queue.changes().reports();
      expiryNanos = Long.MAX_VALUE;
      expireAt(queue.changes().expiryOf(notification));
    }
    if (observers.isEmpty()) {
      expiryNanos = Long.MAX_VALUE;
    }
    while (!due.isEmpty() && isOver()) {
      due.remove().run();
    }
  }

  private boolean mayHaveChanged() {
    return polls || queue.changes().reports() != notifiedReports || queue.nowNanos() >= expiryNanos;
  }

  private boolean isOver() {
    return queue.nextNanos() > queue.nowNanos();
  }

  private void expireAt(long timeNanos) {
    expiryNanos = Math.min(expiryNanos, Math.max(timeNanos, queue.nowNanos() + 1));
  }

  private void notifyObservers() {
    int next = 0;
    while (next < observers.size()) {
      if (observers.get(next).getAsBoolean()) {
        next++;
      } else {
        observers.remove(next);
      }
    }
  }
}
