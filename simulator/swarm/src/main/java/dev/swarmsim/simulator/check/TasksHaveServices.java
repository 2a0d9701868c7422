package dev.swarmsim.simulator.check;

import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.ObjectKind;
import java.util.function.Consumer;

/** Checks that tasks are only created for existing services. */
final class TasksHaveServices extends StoreCheck {
  TasksHaveServices(SharedHistory shared, Consumer<Violation> violations) {
    super("tasks-have-services", violations);
  }

  @Override
  public void committed(StoreCommit commit) {
    eachTask(
        commit,
        event -> {
          if (event.before().isEmpty()) {
            check(commit, event.object());
          }
        });
  }

  private void check(StoreCommit commit, Task task) {
    boolean orphan =
        !task.getServiceId().isEmpty()
            && commit.store().get(ObjectKind.SERVICE, task.getServiceId()).isEmpty();
    if (orphan) {
      report(commit, describe(task) + " was created for a service that does not exist");
    }
  }
}
