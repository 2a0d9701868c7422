package dev.swarmsim.scheduler.orchestrator;

import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Chooses the slots to keep when a service scales down (SwarmKit, {@code orchestrator/replicated}).
 * It prefers the first replica on each node to the second, and so on; then running tasks; then
 * lower slots. Slots with no node or with several tasks are removed first.
 */
final class ScaleDown {
  private static final Comparator<Ranked> RUNNING_FIRST =
      Comparator.comparing((Ranked slot) -> !slot.running).thenComparingLong(Ranked::number);

  private final Map<String, List<Ranked>> byNode = new LinkedHashMap<>();
  private final TreeSet<Ranked> unsettled = new TreeSet<>(RUNNING_FIRST);

  /** Element {@code i} counts the nodes with more than {@code i} slots. */
  private final List<Integer> nodesWithCopy = new ArrayList<>();

  private record Ranked(boolean running, long number, List<Task> tasks) {
    static Ranked of(List<Task> slot) {
      return new Ranked(
          slot.stream().anyMatch(task -> task.getStatus().getState() == TaskState.RUNNING),
          slot.getFirst().getSlot(),
          slot);
    }
  }

  void add(List<Task> slot) {
    Ranked ranked = Ranked.of(slot);
    if (!isSettled(slot)) {
      unsettled.add(ranked);
      return;
    }
    List<Ranked> onNode =
        byNode.computeIfAbsent(slot.getFirst().getNodeId(), _ -> new ArrayList<>());
    if (onNode.size() == nodesWithCopy.size()) {
      nodesWithCopy.add(0);
    }
    nodesWithCopy.set(onNode.size(), nodesWithCopy.get(onNode.size()) + 1);
    onNode.add(-Collections.binarySearch(onNode, ranked, RUNNING_FIRST) - 1, ranked);
  }

  /** Removes a slot, given as it was added. */
  void remove(List<Task> slot) {
    Ranked ranked = Ranked.of(slot);
    if (!isSettled(slot)) {
      unsettled.remove(ranked);
      return;
    }
    List<Ranked> onNode = byNode.get(slot.getFirst().getNodeId());
    onNode.remove(Collections.binarySearch(onNode, ranked, RUNNING_FIRST));
    nodesWithCopy.set(onNode.size(), nodesWithCopy.get(onNode.size()) - 1);
  }

  private static boolean isSettled(List<Task> slot) {
    return slot.size() == 1 && !slot.getFirst().getNodeId().isEmpty();
  }

  /**
   * Returns up to {@code count} slots in order of preference, after skipping the best {@code skip}.
   */
  List<List<Task>> bestFirst(long skip, long count) {
    long toSkip = skip;
    int first = 0;
    while (first < nodesWithCopy.size() && nodesWithCopy.get(first) <= toSkip) {
      toSkip -= nodesWithCopy.get(first++);
    }
    List<Ranked> found = new ArrayList<>();
    List<List<Ranked>> nodes = new ArrayList<>(byNode.values());
    for (int next = first; !nodes.isEmpty() && found.size() < toSkip + count; next++) {
      int copy = next;
      nodes.removeIf(onNode -> onNode.size() <= copy);
      nodes.stream()
          .map(onNode -> onNode.get(copy))
          .sorted(RUNNING_FIRST)
          .forEachOrdered(found::add);
    }
    return Stream.concat(found.stream(), unsettled.stream())
        .skip(toSkip)
        .limit(count)
        .map(Ranked::tasks)
        .toList();
  }
}
