package dev.swarmsim.scheduler.placement;

import dev.swarmsim.scheduler.model.Task;

/** Decision of a scheduling pass about one task, yet to be written to the store. */
sealed interface SchedulingDecision {
  /** Returns the task at decision time. If it has changed since, the decision is dropped. */
  Task task();

  /**
   * Assigns the task to a node, whose usage already includes it.
   *
   * @param message the task's new status message
   */
  record Assign(Placed placed, String message) implements SchedulingDecision {
    @Override
    public Task task() {
      return placed.task();
    }
  }

  /**
   * Leaves the task pending.
   *
   * @param reason the error for the task's status
   */
  record KeepPending(Task task, String reason) implements SchedulingDecision {}

  /** Shuts down a pending task that is outdated and no longer desired. */
  record ShutDown(Task task) implements SchedulingDecision {}
}
