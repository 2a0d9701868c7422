package dev.swarmsim.simulator.docker.progress;

import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.simulator.docker.output.DisplayText;
import java.util.List;
import java.util.SortedSet;

/**
 * Reports the progress of a service's tasks, with one subclass per service mode.
 *
 * <p>Into a pipe, docker prints no bars: of single tasks only the errors show.
 */
abstract sealed class TaskProgress
    permits ReplicatedProgress, GlobalProgress, ReplicatedJobProgress, GlobalJobProgress {
  /** Maximum number of tasks that are reported individually. */
  static final int MAX_TASKS = 20;

  private static final int ERROR_LENGTH = 75;

  private final ProgressPrinter printer;
  private boolean complete;

  TaskProgress(ProgressPrinter printer) {
    this.printer = printer;
  }

  /**
   * Prints the current progress.
   *
   * @param tasks the service's up-to-date tasks
   * @param activeNodes the ids of the tasks' nodes that are not down
   * @return whether all tasks run or, for jobs, have completed
   */
  abstract boolean update(
      Service service, List<Task> tasks, SortedSet<String> activeNodes, boolean rollback);

  final ProgressPrinter printer() {
    return printer;
  }

  /** Whether all tasks were running at the last poll; they are then not reported. */
  final boolean complete() {
    return complete;
  }

  /** Clears the completed state if a task is no longer running. */
  final void recheck(Iterable<Task> tasks) {
    for (Task task : tasks) {
      if (task.getStatus().getState() != TaskState.RUNNING) {
        complete = false;
      }
    }
  }

  /** Prints the total, unless all tasks were already running at the last poll. */
  final boolean conclude(long running, long requested, boolean rollback) {
    if (!complete) {
      overall(running, requested, rollback);
      complete = running == requested;
    }
    return running == requested;
  }

  final void overall(long running, long requested, boolean rollback) {
    String prefix = rollback ? "rolling back update: " : "";
    printer.print("overall progress", prefix + running + " out of " + requested + " tasks");
  }

  final void error(String id, Task task) {
    String error = task.getStatus().getErr().replace('\n', ' ');
    if (!error.isEmpty()) {
      printer.print(id, DisplayText.ellipsis(error, ERROR_LENGTH));
    }
  }

  static boolean runs(Task task) {
    return !ended(task.getDesiredState()) && task.getStatus().getState() == TaskState.RUNNING;
  }

  /** Returns whether docker's progress display handles the task's states; it skips lost tasks. */
  static boolean counts(Task task) {
    return task.getDesiredState().getNumber() <= TaskState.REJECTED_VALUE
        && task.getStatus().getState().getNumber() <= TaskState.REJECTED_VALUE;
  }

  /**
   * Returns whether the first task should represent the row: the earlier desired state wins, then
   * the earlier observed state.
   */
  static boolean better(Task task, Task other) {
    int byDesired =
        Integer.compare(task.getDesiredState().getNumber(), other.getDesiredState().getNumber());
    if (byDesired != 0) {
      return byDesired < 0;
    }
    return task.getStatus().getState().getNumber() < other.getStatus().getState().getNumber();
  }

  /** Returns whether a task belongs to the iteration a job is in. */
  static boolean isOfIteration(Service service, Task task) {
    return task.getJobIteration() == service.getJobStatus().getIteration();
  }

  /** Returns the task with the earlier observed state; the first on a tie. */
  static Task lessFar(Task task, Task other) {
    return task.getStatus().getState().compareTo(other.getStatus().getState()) <= 0 ? task : other;
  }

  private static boolean ended(TaskState state) {
    return state.getNumber() > TaskState.RUNNING_VALUE;
  }
}
