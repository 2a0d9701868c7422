package dev.swarmsim.simulator.check;

import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import java.util.function.Consumer;

/**
 * Checks that a task's observed and desired states never decrease, that its service, slot and
 * identity never change, and that its node is set only once (SwarmKit, design/task_model.md).
 */
final class TaskLifecycle implements Check {
  private final Consumer<Violation> violations;

  TaskLifecycle(SharedHistory shared, Consumer<Violation> violations) {
    this.violations = violations;
  }

  @Override
  public String name() {
    return "task-lifecycle";
  }

  @Override
  public void committed(StoreCommit commit) {
    for (StoreEvent<?> event : commit.events()) {
      if (event.kind() == ObjectKind.TASK) {
        compare(commit, event.as(ObjectKind.TASK));
      }
    }
  }

  private void compare(StoreCommit commit, StoreEvent<Task> event) {
    if (event.after().isEmpty()) {
      return;
    }
    Task after = event.after().get();
    require(
        after.getStatus().getState() != TaskState.REMOVE, commit, after, "is observed as removed");
    if (event.before().isEmpty()) {
      return;
    }
    Task before = event.before().get();
    if (after.getStatus().getStateValue() < before.getStatus().getStateValue()) {
      report(
          commit,
          after,
          "went back from %s to %s"
              .formatted(before.getStatus().getState(), after.getStatus().getState()));
    }
    if (after.getDesiredStateValue() < before.getDesiredStateValue()) {
      report(
          commit,
          after,
          "is desired to be %s after %s"
              .formatted(after.getDesiredState(), before.getDesiredState()));
    }
    require(
        after.getServiceId().equals(before.getServiceId()) && after.getSlot() == before.getSlot(),
        commit,
        after,
        "changed its service or slot");
    require(
        before.getNodeId().isEmpty() || before.getNodeId().equals(after.getNodeId()),
        commit,
        after,
        "moved from one node to another");
  }

  private void require(boolean holds, StoreCommit commit, Task task, String otherwise) {
    if (!holds) {
      report(commit, task, otherwise);
    }
  }

  private void report(StoreCommit commit, Task task, String text) {
    violations.accept(
        new Violation(
            name(),
            commit.timeNanos(),
            "task %s of %s, slot %d, %s (entry %d)"
                .formatted(
                    task.getId(),
                    task.getServiceAnnotations().getName(),
                    task.getSlot(),
                    text,
                    commit.index())));
  }
}
