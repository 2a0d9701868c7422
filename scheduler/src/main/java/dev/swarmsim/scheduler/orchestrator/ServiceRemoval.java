package dev.swarmsim.scheduler.orchestrator;

import dev.swarmsim.scheduler.leader.Transactor;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import java.util.Iterator;

/** Marks all tasks of a deleted service for removal. */
final class ServiceRemoval {
  private ServiceRemoval() {}

  static void submit(Transactor transactor, Service service) {
    // A deleted service gets no new tasks.
    Iterator<String> taskIds =
        transactor.view().tasksOfService(service.getId()).stream().map(Task::getId).iterator();
    Changes.submit(
        transactor,
        "remove tasks of service " + service.getSpec().getAnnotations().getName(),
        changes ->
            changes.eachTask(taskIds, task -> changes.raiseDesiredState(task, TaskState.REMOVE)));
  }
}
