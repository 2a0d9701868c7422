package dev.swarmsim.simulator.kubernetes;

import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** Clock and named timers of the model. Setting a timer replaces the one with the same name. */
final class ModelTimers {
  static final long SECOND = 1_000_000_000L;

  private record Timer(long atNanos, String name, Runnable action) {}

  private final TreeSet<Timer> due =
      new TreeSet<>(Comparator.comparingLong(Timer::atNanos).thenComparing(Timer::name));
  private final Map<String, Timer> byName = new TreeMap<>();
  private long nowNanos;

  long nowNanos() {
    return nowNanos;
  }

  void set(String name, long atNanos, Runnable action) {
    cancel(name);
    var timer = new Timer(Math.max(atNanos, nowNanos), name, action);
    byName.put(name, timer);
    due.add(timer);
  }

  void cancel(String name) {
    Timer timer = byName.remove(name);
    if (timer != null) {
      due.remove(timer);
    }
  }

  /** Runs all timers that are due up to and including a time. */
  void advanceTo(long timeNanos) {
    while (!due.isEmpty() && due.first().atNanos() <= timeNanos) {
      Timer timer = due.first();
      cancel(timer.name());
      nowNanos = timer.atNanos();
      timer.action().run();
    }
    nowNanos = Math.max(nowNanos, timeNanos);
  }
}
