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
final class AllocationQueue {
  private final SortedMap<String, SortedSet<String>> open = new TreeMap<>();
  private final SortedMap<String, SortedSet<String>> blocked = new TreeMap<>();

  /** Queues an object. If it was blocked, it is retried without the rest of its group. */
  void add(String group, String id) {
    SortedSet<String> waiting = blocked.getOrDefault(group, new TreeSet<>());
    if (waiting.remove(id) && waiting.isEmpty()) {
      blocked.remove(group);
    }
    open.computeIfAbsent(group, _ -> new TreeSet<>()).add(id);
  }

  /** Returns whether any object is ready for an attempt. */
  boolean anyReady() {
    return !open.isEmpty();
  }

  /** Returns whether any object is blocked until the next retry. */
  boolean anyBlocked() {
    return !blocked.isEmpty();
  }

  /** Returns whether the group still has unallocated objects. */
  boolean contains(String group) {
    return open.containsKey(group) || blocked.containsKey(group);
  }

  /** Requeues all blocked objects. */
  void retry() {
    blocked.forEach((group, ids) -> move(group, ids, open));
    blocked.clear();
  }

  /** Requeues the blocked tasks of a service. */
  void retryService(String serviceId) {
    SortedMap<String, SortedSet<String>> groups = blocked.subMap(serviceId + "/", serviceId + "0");
    groups.forEach((group, ids) -> move(group, ids, open));
    groups.clear();
  }

  /**
   * Processes queued objects until the batch is full.
   *
   * @param attempt allocates the object with the given id; false blocks its group
   */
  void process(AllocationBatch batch, Predicate<String> attempt) {
    for (String group : List.copyOf(open.keySet())) {
      SortedSet<String> ids = open.get(group);
      boolean granted = true;
      while (granted && !ids.isEmpty() && !batch.isFull()) {
        granted = attempt.test(ids.first());
        if (granted) {
          ids.removeFirst();
        }
      }
      if (!granted) {
        move(group, ids, blocked);
      }
      if (!granted || ids.isEmpty()) {
        open.remove(group);
      }
      if (batch.isFull()) {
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
