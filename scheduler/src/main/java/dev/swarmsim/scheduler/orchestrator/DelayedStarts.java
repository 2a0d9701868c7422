package dev.swarmsim.scheduler.orchestrator;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * Schedule of replacement tasks that have not started yet. A task starts once its delay has passed
 * and its predecessor has stopped or the wait for it has ended.
 */
final class DelayedStarts {
  private final Map<String, Start> byTask = new LinkedHashMap<>();
  private final Map<String, TreeSet<String>> byPredecessor = new LinkedHashMap<>();
  private final TreeSet<Start> byDue =
      new TreeSet<>(
          Comparator.comparingLong((Start start) -> start.dueNanos).thenComparing(s -> s.taskId));

  /** Schedules a start at a fixed time, regardless of any predecessor. */
  void add(String taskId, long notBeforeNanos) {
    put(new Start(taskId, "", "", notBeforeNanos, notBeforeNanos));
  }

  /**
   * Schedules a start for when the predecessor has stopped, or its node is down or deleted. The
   * start falls between the two times; {@code notBeforeNanos} wins if they conflict.
   */
  void addAfter(Task predecessor, String taskId, long notBeforeNanos, long atLatestNanos) {
    put(
        new Start(
            taskId,
            predecessor.getId(),
            predecessor.getNodeId(),
            notBeforeNanos,
            Math.max(notBeforeNanos, atLatestNanos)));
  }

  boolean contains(String taskId) {
    return byTask.containsKey(taskId);
  }

  /** Marks the task for a restart right after its delayed start. */
  void restartAfterwards(String taskId) {
    byTask.get(taskId).restartAfterwards = true;
  }

  void cancel(String taskId) {
    Start start = byTask.remove(taskId);
    if (start != null) {
      byDue.remove(start);
      byPredecessor.computeIfPresent(
          start.predecessorId,
          (_, waiting) -> {
            waiting.remove(taskId);
            return waiting.isEmpty() ? null : waiting;
          });
    }
  }

  void committed(List<StoreEvent<?>> events) {
    if (byTask.isEmpty()) {
      return;
    }
    for (StoreEvent<?> event : events) {
      if (event.kind() == ObjectKind.TASK) {
        noteTask(event.as(ObjectKind.TASK));
      } else if (event.kind() == ObjectKind.NODE) {
        noteNode(event.as(ObjectKind.NODE));
      }
    }
  }

  /** Removes and returns the starts that are due, earliest first. */
  List<Start> takeDue(long nowNanos) {
    List<Start> due = new ArrayList<>();
    while (!byDue.isEmpty() && byDue.first().dueNanos <= nowNanos) {
      Start start = byDue.first();
      cancel(start.taskId);
      due.add(start);
    }
    return due;
  }

  long deadlineNanos() {
    return byDue.isEmpty() ? Long.MAX_VALUE : byDue.first().dueNanos;
  }

  private void put(Start start) {
    cancel(start.taskId);
    byTask.put(start.taskId, start);
    byDue.add(start);
    if (!start.predecessorId.isEmpty()) {
      byPredecessor.computeIfAbsent(start.predecessorId, _ -> new TreeSet<>()).add(start.taskId);
    }
  }

  private void noteTask(StoreEvent<Task> event) {
    if (event.after().isEmpty() || Tasks.hasEnded(event.after().get())) {
      TreeSet<String> waiting = byPredecessor.get(event.object().getId());
      if (waiting != null) {
        List.copyOf(waiting).forEach(taskId -> predecessorStopped(byTask.get(taskId)));
      }
    }
  }

  private void noteNode(StoreEvent<Node> event) {
    if (event.after().isEmpty() || Tasks.isDown(event.after().get())) {
      String nodeId = event.object().getId();
      for (Start start : List.copyOf(byTask.values())) {
        if (!start.predecessorId.isEmpty() && start.predecessorNodeId.equals(nodeId)) {
          predecessorStopped(start);
        }
      }
    }
  }

  private void predecessorStopped(Start start) {
    byDue.remove(start);
    start.dueNanos = start.notBeforeNanos;
    byDue.add(start);
  }

  /** A scheduled task start. */
  static final class Start {
    private final String taskId;
    private final String predecessorId;
    private final String predecessorNodeId;
    private final long notBeforeNanos;
    private long dueNanos;
    private boolean restartAfterwards;

    Start(
        String taskId,
        String predecessorId,
        String predecessorNodeId,
        long notBeforeNanos,
        long dueNanos) {
      this.taskId = taskId;
      this.predecessorId = predecessorId;
      this.predecessorNodeId = predecessorNodeId;
      this.notBeforeNanos = notBeforeNanos;
      this.dueNanos = dueNanos;
    }

    String taskId() {
      return taskId;
    }

    boolean restartAfterwards() {
      return restartAfterwards;
    }
  }
}
