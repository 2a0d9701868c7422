package dev.swarmsim.scheduler.allocator;

import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Queue of objects of one kind that await allocation, grouped by the resources they need. When one
 * object fails, the rest of its group is skipped, so a thousand blocked tasks cost no more than
 * one.
 */
final class Waiting {
  private final SortedMap<String, SortedSet<String>> open = new TreeMap<>();
  private final SortedMap<String, SortedSet<String>> refused = new TreeMap<>();

  /** Queues an object. If it was blocked, it is retried without the rest of its group. */
  void add(String group, String id) {
    SortedSet<String> waiting = refused.getOrDefault(group, new TreeSet<>());
    if (waiting.remove(id) && waiting.isEmpty()) {
      refused.remove(group);
    }
    open.computeIfAbsent(group, unused -> new TreeSet<>()).add(id);
  }

  /** Returns whether any object is ready for an attempt. */
  boolean any() {
    return !open.isEmpty();
  }

  /** Returns whether any object is blocked until the next retry. */
  boolean anyRefused() {
    return !refused.isEmpty();
  }

  /** Returns whether the group still has unallocated objects. */
  boolean contains(String group) {
    return open.containsKey(group) || refused.containsKey(group);
  }

  /** Requeues all blocked objects. */
  void retry() {
    refused.forEach((group, ids) -> move(group, ids, open));
    refused.clear();
  }

  /** Requeues the blocked tasks of a service. */
  void retryService(String serviceId) {
    SortedMap<String, SortedSet<String>> groups = refused.subMap(serviceId + "/", serviceId + "0");
    groups.forEach((group, ids) -> move(group, ids, open));
    groups.clear();
  }

  /**
   * Processes queued objects until the batch is full.
   *
   * @param attempt allocates the object with the given id; false blocks its group
   */
  void each(Round round, Predicate<String> attempt) {
    for (String group : List.copyOf(open.keySet())) {
      SortedSet<String> ids = open.get(group);
      boolean granted = true;
      while (granted && !ids.isEmpty() && !round.isFull()) {
        granted = attempt.test(ids.first());
        if (granted) {
          ids.removeFirst();
        }
      }
      if (!granted) {
        move(group, ids, refused);
      }
      if (!granted || ids.isEmpty()) {
        open.remove(group);
      }
      if (round.isFull()) {
        return;
      }
    }
  }

  /** Moves a group, reusing the set where possible because it may be large. */
  private static void move(
      String group, SortedSet<String> ids, SortedMap<String, SortedSet<String>> into) {
    SortedSet<String> there = into.putIfAbsent(group, ids);
    if (there != null) {
      there.addAll(ids);
    }
  }
}
