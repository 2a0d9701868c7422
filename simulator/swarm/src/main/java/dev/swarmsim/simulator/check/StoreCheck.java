package dev.swarmsim.simulator.check;

import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import java.util.Optional;
import java.util.function.Consumer;

/** Base class for checks of committed store transactions, with reporting and task utilities. */
abstract class StoreCheck implements Check {
  private final String name;
  private final Consumer<Violation> violations;

  StoreCheck(String name, Consumer<Violation> violations) {
    this.name = name;
    this.violations = violations;
  }

  @Override
  public final String name() {
    return name;
  }

  /** Reports a violation caused by a commit. */
  final void report(StoreCommit commit, String text) {
    violations.accept(
        new Violation(name, commit.timeNanos(), "%s (entry %d)".formatted(text, commit.index())));
  }

  /** Reports a violation that is not tied to a commit. */
  final void report(long timeNanos, String text) {
    violations.accept(new Violation(name, timeNanos, text));
  }

  /** Visits the task events of a commit in order. */
  static void eachTask(StoreCommit commit, Consumer<StoreEvent<Task>> what) {
    for (StoreEvent<?> event : commit.events()) {
      if (event.kind() == ObjectKind.TASK) {
        what.accept(event.as(ObjectKind.TASK));
      }
    }
  }

  /** Describes a task for a violation message. */
  static String describe(Task task) {
    return "task %s of %s, slot %d,"
        .formatted(task.getId(), task.getServiceAnnotations().getName(), task.getSlot());
  }

  /**
   * Returns whether a task holds resources and ports on its node: it is assigned and has not ended.
   */
  static boolean holdsResources(Task task) {
    TaskState state = task.getStatus().getState();
    return state.compareTo(TaskState.ASSIGNED) >= 0 && state.compareTo(TaskState.RUNNING) <= 0;
  }

  /** Returns the task if this event assigned it to its node. */
  static Optional<Task> assigned(StoreEvent<Task> event) {
    boolean before = event.before().filter(StoreCheck::holdsResources).isPresent();
    return before ? Optional.empty() : event.after().filter(StoreCheck::holdsResources);
  }

  /** Returns whether the desired state is to run or, for jobs, to complete. */
  static boolean isDesired(Task task) {
    return task.getDesiredState().compareTo(TaskState.COMPLETE) <= 0;
  }

  /** Returns whether a task is in a terminal state. */
  static boolean hasEnded(Task task) {
    return task.getStatus().getState().compareTo(TaskState.RUNNING) > 0;
  }
}
