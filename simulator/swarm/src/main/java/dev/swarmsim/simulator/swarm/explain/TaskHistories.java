package dev.swarmsim.simulator.swarm.explain;

import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.model.TaskStatus;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.run.explain.HistoryEvent;
import dev.swarmsim.simulator.run.explain.TaskHistory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Records the history of each task, in order of creation. */
final class TaskHistories {
  private static final class Open {
    private String name = "";
    private String service = "";
    private final List<HistoryEvent> events = new ArrayList<>();
  }

  private final Map<String, Open> byId = new LinkedHashMap<>();

  /** Returns all tasks, including deleted ones, oldest first. */
  List<TaskHistory> all() {
    var histories = new ArrayList<TaskHistory>();
    byId.forEach(
        (id, open) -> histories.add(new TaskHistory(id, open.name, open.service, open.events)));
    return histories;
  }

  void committed(StoreCommit commit, Placements placements) {
    var causes = new TaskReasons(commit.store());
    for (StoreEvent<?> event : commit.events()) {
      event.about(ObjectKind.TASK).ifPresent(about -> changed(commit, about, causes, placements));
    }
  }

  private void changed(
      StoreCommit commit, StoreEvent<Task> event, TaskReasons causes, Placements placements) {
    long timeNanos = commit.timeNanos();
    Task task = event.object();
    Open history = byId.computeIfAbsent(task.getId(), _ -> new Open());
    history.name = causes.name(task);
    history.service = task.getServiceAnnotations().getName();
    if (event.after().isEmpty()) {
      history.events.add(new HistoryEvent(timeNanos, TaskHistory.DELETED, ofRemoval(task)));
    } else if (commit.isImport()) {
      String where = task.getNodeId().isEmpty() ? "" : " on " + causes.nodeName(task.getNodeId());
      history.events.add(
          new HistoryEvent(
              timeNanos,
              "imported as " + word(task.getStatus().getState()) + where,
              error(task.getStatus())));
    } else if (event.before().isEmpty()) {
      history.events.add(new HistoryEvent(timeNanos, created(task), causes.ofCreation(task)));
    } else {
      assigned(timeNanos, history.events, event.before().get(), task, causes, placements);
      updated(timeNanos, history.events, event.before().get(), task, causes);
    }
  }

  private static String created(Task task) {
    return task.getDesiredState() == TaskState.PREPARED
        ? "created with a delayed start"
        : "created";
  }

  private static String ofRemoval(Task task) {
    return task.getDesiredState() == TaskState.REMOVE
        ? "it has stopped and its removal was requested"
        : "its slot reached the task history limit";
  }

  private static void assigned(
      long timeNanos,
      List<HistoryEvent> events,
      Task before,
      Task after,
      TaskReasons causes,
      Placements placements) {
    if (before.getNodeId().isEmpty() && !after.getNodeId().isEmpty()) {
      events.add(
          new HistoryEvent(
              timeNanos,
              "assigned to " + causes.nodeName(after.getNodeId()),
              placements.whyThere(after, causes)));
    }
  }

  private static void updated(
      long timeNanos, List<HistoryEvent> events, Task before, Task after, TaskReasons causes) {
    if (before.getDesiredState() != after.getDesiredState()) {
      events.add(
          new HistoryEvent(
              timeNanos, desired(after), isGivenUp(after) ? causes.ofStop(after) : ""));
    }
    reported(before.getStatus(), after.getStatus())
        .ifPresent(what -> events.add(new HistoryEvent(timeNanos, what, error(after.getStatus()))));
  }

  private static boolean isGivenUp(Task task) {
    return task.getDesiredStateValue() > TaskState.COMPLETE_VALUE;
  }

  private static String desired(Task task) {
    return switch (task.getDesiredState()) {
      case RUNNING, COMPLETE -> "may start";
      case REMOVE -> "is marked for removal";
      default ->
          isGivenUp(task)
              ? "is marked for shutdown"
              : "gets the desired state " + word(task.getDesiredState());
    };
  }

  /** Returns the text for a status change; empty if the change is not worth reporting. */
  private static Optional<String> reported(TaskStatus before, TaskStatus after) {
    boolean sameState = before.getState() == after.getState();
    return switch (after.getState()) {
      case NEW, ASSIGNED, ACCEPTED, PREPARING, STARTING, REMOVE, UNRECOGNIZED -> Optional.empty();
      case PENDING ->
          after.getErr().isEmpty() || after.getErr().equals(before.getErr())
              ? Optional.empty()
              : Optional.of("stays pending");
      case PREPARED, RUNNING, COMPLETE, SHUTDOWN, FAILED, REJECTED, ORPHANED ->
          sameState ? Optional.empty() : Optional.of(word(after.getState()));
    };
  }

  private static String error(TaskStatus status) {
    return status.getErr();
  }

  /**
   * Returns Docker's name for a state. The model calls "ready" {@code PREPARED} to avoid a name
   * clash.
   */
  private static String word(TaskState state) {
    return state == TaskState.PREPARED ? "ready" : state.name().toLowerCase(Locale.ROOT);
  }
}
