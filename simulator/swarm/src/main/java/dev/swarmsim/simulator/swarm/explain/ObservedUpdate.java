package dev.swarmsim.simulator.swarm.explain;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.model.UpdateConfig;
import dev.swarmsim.scheduler.model.UpdateStatus;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.simulator.check.StoreCommit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * One update or rollback as the store shows it: the tasks that it created, and which of them
 * failed.
 */
final class ObservedUpdate {
  private static final String CAUSE = "early termination of task ";

  /**
   * A task of the update that ended although it was desired to run.
   *
   * @param ranNanos how long it was running; 0 if it never was
   * @param leaderChanged whether it was created in an earlier leader term
   */
  record TaskFailure(String id, String name, long ranNanos, boolean leaderChanged) {}

  private record NewTask(String name, long term, OptionalLong runningNanos) {}

  private final Service service;
  private final boolean rollback;
  private final Map<String, NewTask> tasks = new TreeMap<>();

  /**
   * The leader term in which each of its tasks was created, including those that were shut down.
   */
  private final Map<String, Long> creationTerms = new TreeMap<>();

  private final List<TaskFailure> failures = new ArrayList<>();
  private Optional<UpdateStatus> end = Optional.empty();

  ObservedUpdate(Service service, boolean rollback) {
    this.service = service;
    this.rollback = rollback;
  }

  boolean isRollback() {
    return rollback;
  }

  boolean inProgress() {
    return end.isEmpty();
  }

  UpdateConfig config() {
    return rollback ? Defaults.rollback(service.getSpec()) : Defaults.update(service.getSpec());
  }

  List<TaskFailure> failures() {
    return failures;
  }

  /**
   * Returns the tasks for whose start the leader waits. It also waits for one that is already
   * marked for shutdown (moby/moby#35207), unless an earlier leader created it.
   */
  List<Task> awaited(StoreCommit latest) {
    return creationTerms.keySet().stream()
        .filter(id -> tasks.containsKey(id) || creationTerms.get(id) == latest.term())
        .flatMap(id -> latest.store().get(ObjectKind.TASK, id).stream())
        .filter(task -> task.getStatus().getStateValue() < TaskState.RUNNING_VALUE)
        .toList();
  }

  /** Returns the id of the task that triggered the failure action. */
  Optional<String> culprit() {
    return end.flatMap(status -> culprit(status));
  }

  /** Returns the id of the task that Docker's status message blames. */
  static Optional<String> culprit(UpdateStatus status) {
    int at = status.getMessage().indexOf(CAUSE);
    return at < 0
        ? Optional.empty()
        : Optional.of(status.getMessage().substring(at + CAUSE.length()));
  }

  /** Records the status that ended the update. Later ones are ignored. */
  void ended(UpdateStatus status) {
    if (inProgress()) {
      end = Optional.of(status);
    }
  }

  void taskChanged(StoreCommit commit, StoreEvent<Task> event) {
    Task task = event.object();
    if (event.before().isEmpty()) {
      created(commit, task);
      return;
    }
    NewTask known = tasks.get(task.getId());
    if (known == null || culprit().isPresent()) {
      return;
    }
    long now = commit.timeNanos();
    if (event.after().isEmpty() || task.getDesiredStateValue() > TaskState.RUNNING_VALUE) {
      tasks.remove(task.getId());
    } else if (task.getStatus().getStateValue() > TaskState.RUNNING_VALUE) {
      tasks.remove(task.getId());
      failures.add(
          new TaskFailure(
              task.getId(),
              known.name(),
              now - known.runningNanos().orElse(now),
              known.term() != commit.term()));
    } else if (task.getStatus().getState() == TaskState.RUNNING && known.runningNanos().isEmpty()) {
      tasks.put(task.getId(), new NewTask(known.name(), known.term(), OptionalLong.of(now)));
    }
  }

  private void created(StoreCommit commit, Task task) {
    var reasons = new TaskReasons(commit.store());
    if (inProgress()
        && task.getDesiredState() == TaskState.PREPARED
        && !isRestart(commit, reasons, task)) {
      tasks.put(task.getId(), new NewTask(reasons.name(task), commit.term(), OptionalLong.empty()));
      creationTerms.put(task.getId(), commit.term());
    }
  }

  /**
   * Detects a restart, which no update monitors: the same transaction shuts down a failed or lost
   * task of the slot.
   */
  private static boolean isRestart(StoreCommit commit, TaskReasons reasons, Task task) {
    return commit.events().stream()
        .flatMap(event -> event.about(ObjectKind.TASK).stream())
        .map(StoreEvent::object)
        .filter(
            old -> old.getDesiredState() == TaskState.SHUTDOWN && old.getSlot() == task.getSlot())
        .filter(old -> reasons.name(old).equals(reasons.name(task)))
        .anyMatch(reasons::needsRestart);
  }
}
