package dev.swarmsim.raft;

import java.util.Comparator;
import java.util.PriorityQueue;

/** Pending events of a simulated group, ordered by time, then by insertion. */
final class EventSchedule {
  private record Event(long atNanos, long order, Runnable happening) {}

  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::atNanos).thenComparingLong(Event::order));
  private long nowNanos = Harness.TICK;
  private long order;

  long nowNanos() {
    return nowNanos;
  }

  /** Returns an increasing number, which orders events. */
  long stamp() {
    return order++;
  }

  void after(long delayNanos, Runnable happening) {
    events.add(new Event(nowNanos + delayNanos, order++, happening));
  }

  /** Runs all events that are due within that time. */
  void pass(long nanos) {
    long endNanos = nowNanos + nanos;
    while (!events.isEmpty() && events.peek().atNanos() <= endNanos) {
      Event event = events.remove();
      nowNanos = event.atNanos();
      event.happening().run();
    }
    nowNanos = endNanos;
  }
}
