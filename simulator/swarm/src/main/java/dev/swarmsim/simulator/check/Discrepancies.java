package dev.swarmsim.simulator.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/**
 * The open differences between services and their tasks, each with a timer. Those that began in the
 * same commit share one, so that restarting and checking the timers does not depend on their
 * number.
 */
final class Discrepancies {
  /** By service id, then by node id; an empty node id stands for the whole service. */
  private final Map<String, Map<String, Discrepancy>> byService = new TreeMap<>();

  /** By commit index, which is also the order of their start times. */
  private final TreeMap<Long, Timer> timers = new TreeMap<>();

  private record Discrepancy(String text, Timer timer) {}

  private static final class Timer {
    private final long index;
    private long startNanos;
    private int users;

    Timer(StoreCommit commit) {
      this.index = commit.index();
      this.startNanos = commit.timeNanos();
    }
  }

  /**
   * Opens, keeps or closes the discrepancy of a service on a node. An unchanged text keeps its
   * timer.
   */
  void set(StoreCommit commit, String serviceId, String nodeId, Optional<String> text) {
    Discrepancy known = byService.getOrDefault(serviceId, Map.of()).get(nodeId);
    if (Optional.ofNullable(known).map(Discrepancy::text).equals(text)) {
      return;
    }
    if (known != null && --known.timer.users == 0) {
      timers.remove(known.timer.index);
    }
    Map<String, Discrepancy> ofService = byService.computeIfAbsent(serviceId, _ -> new HashMap<>());
    if (text.isPresent()) {
      Timer timer = timers.computeIfAbsent(commit.index(), _ -> new Timer(commit));
      timer.users++;
      ofService.put(nodeId, new Discrepancy(text.get(), timer));
    } else {
      ofService.remove(nodeId);
      if (ofService.isEmpty()) {
        byService.remove(serviceId);
      }
    }
  }

  /** Replaces all discrepancies of a service, given as texts by node id. */
  void setAll(StoreCommit commit, String serviceId, Map<String, String> texts) {
    var nodeIds = new ArrayList<>(byService.getOrDefault(serviceId, Map.of()).keySet());
    nodeIds.addAll(texts.keySet());
    nodeIds.forEach(
        nodeId -> set(commit, serviceId, nodeId, Optional.ofNullable(texts.get(nodeId))));
  }

  /** Restarts the timers of those that began at or after a commit index. */
  void restart(long fromIndex, long nowNanos) {
    if (!timers.isEmpty() && timers.lastKey() >= fromIndex) {
      timers.tailMap(fromIndex).values().forEach(timer -> timer.startNanos = nowNanos);
    }
  }

  /** Returns the texts of those whose start time is too early, by service id and text. */
  List<String> overdue(LongPredicate tooEarly) {
    if (timers.isEmpty() || !tooEarly.test(timers.firstEntry().getValue().startNanos)) {
      return List.of();
    }
    return byService.values().stream()
        .flatMap(ofService ->
            ofService.values().stream()
                .filter(open -> tooEarly.test(open.timer.startNanos))
                .map(Discrepancy::text)
                .sorted())
        .toList();
  }
}
