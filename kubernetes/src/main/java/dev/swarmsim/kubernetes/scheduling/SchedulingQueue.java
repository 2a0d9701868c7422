package dev.swarmsim.kubernetes.scheduling;

import dev.swarmsim.kubernetes.object.Times;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The pods without a node: the highest priority first, and then the one that has waited longest
 * since its last attempt.
 *
 * <p>A pod that fits nowhere is parked until a change that could help. It then has a back-off of 1
 * to 10 s since its attempt, which ends early if no other pod is ready. The back-off after an error
 * does not end early.
 */
final class SchedulingQueue {
  /** A change that could let a parked pod fit. */
  enum Change {
    NODE,
    STORAGE,
    POD_LEFT,
    POD_ARRIVED
  }

  private static final long MAX_BACKOFF_NANOS = 10 * Times.SECOND;

  /**
   * With more pods in their back-off, none ends it early: each change would cost a pass over all.
   */
  private static final int MAX_EARLY = 50;

  private record Entry(String key, long priority, long order, int attempts, long notBeforeNanos) {}

  private static final Comparator<Entry> BY_PRIORITY =
      Comparator.comparingLong(Entry::priority).reversed().thenComparingLong(Entry::order);
  private static final Comparator<Entry> BY_TIME =
      Comparator.comparingLong(Entry::notBeforeNanos).thenComparing(BY_PRIORITY);

  private final Map<String, Entry> entries = new LinkedHashMap<>();
  private final NavigableSet<Entry> ready = new TreeSet<>(BY_PRIORITY);
  private final NavigableSet<Entry> backingOff = new TreeSet<>(BY_TIME);

  /** Those of the pods in their back-off that had no error. */
  private final NavigableSet<Entry> woken = new TreeSet<>(BY_PRIORITY);

  private final Map<Change, Set<Entry>> parked = new EnumMap<>(Change.class);
  private long sequence;

  /** Adds a pod, or wakes it if it is parked. */
  void add(String key, long priority) {
    Entry entry = entries.get(key);
    if (entry == null) {
      entries.put(key, new Entry(key, priority, sequence++, 0, 0));
      ready.add(entries.get(key));
    } else if (unpark(entry)) {
      backingOff.add(entry);
      woken.add(entry);
    }
  }

  void remove(String key) {
    Entry entry = entries.remove(key);
    if (entry != null) {
      unpark(entry);
      List.of(ready, backingOff, woken).forEach(queue -> queue.remove(entry));
    }
  }

  private boolean unpark(Entry entry) {
    boolean found = false;
    for (Set<Entry> pods : parked.values()) {
      found |= pods.remove(entry);
    }
    return found;
  }

  void wake(Change change) {
    List.copyOf(parked.getOrDefault(change, Set.of()))
        .forEach(one -> add(one.key(), one.priority()));
  }

  /** Takes the next pod, and starts the back-off that it has if this attempt fails. */
  Optional<String> next(long nowNanos) {
    while (!backingOff.isEmpty() && backingOff.first().notBeforeNanos() <= nowNanos) {
      woken.remove(backingOff.first());
      ready.add(backingOff.removeFirst());
    }
    if (delayNanos(nowNanos) > 0) {
      return Optional.empty();
    }
    Entry entry = (ready.isEmpty() ? woken : ready).first();
    remove(entry.key());
    long backoff = Math.min(MAX_BACKOFF_NANOS, Times.SECOND << Math.min(entry.attempts(), 4));
    entries.put(
        entry.key(),
        new Entry(
            entry.key(), entry.priority(), sequence++, entry.attempts() + 1, nowNanos + backoff));
    return Optional.of(entry.key());
  }

  /** Lets a pod that was taken wait for one of some changes. */
  void park(String key, Set<Change> changes) {
    changes.forEach(
        change -> parked.computeIfAbsent(change, _ -> new LinkedHashSet<>()).add(entries.get(key)));
  }

  /** Returns a pod to the queue after an error, unless it has been removed. */
  void retry(String key) {
    Entry entry = entries.get(key);
    if (entry != null && !ready.contains(entry)) {
      unpark(entry);
      woken.remove(entry);
      backingOff.add(entry);
    }
  }

  /** Returns whether a pod will be due without any further change. */
  boolean hasWork() {
    return !ready.isEmpty() || !backingOff.isEmpty();
  }

  /** Returns the time until the next pod is due; {@code Long.MAX_VALUE} if none will be. */
  long delayNanos(long nowNanos) {
    if (!ready.isEmpty() || (!woken.isEmpty() && woken.size() <= MAX_EARLY)) {
      return 0;
    }
    return backingOff.isEmpty() ? Long.MAX_VALUE : backingOff.first().notBeforeNanos() - nowNanos;
  }
}
